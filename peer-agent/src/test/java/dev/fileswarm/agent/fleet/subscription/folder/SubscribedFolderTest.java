package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubscribedFolderTest {
    @TempDir
    Path path;

    @Test
    void a_file_system_without_locks_is_used_without_one() throws IOException {
        assertThat(SubscribedFolder.tryLock(() -> {
                    throw new IOException("No locks available");
                }))
                .isTrue();
        assertThat(SubscribedFolder.tryLock(() -> null)).isFalse();
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void saving_does_not_recreate_a_folder_that_has_gone_with_its_disk() throws Exception {
        try (SubscribedFolder folder = SubscribedFolder.open(path.resolve("srv"), ArtifactId.parse("anna/app"))) {
            Folders.deleteRecursively(folder.path());

            assertThatThrownBy(() -> folder.save(folder.state()
                            .with(new FolderRecord.Version(
                                    1,
                                    TestIds.tree("t"),
                                    TestIds.content("b"),
                                    null,
                                    FolderRecord.Condition.COMPLETE,
                                    null,
                                    null))))
                    .hasMessageContaining("no such file");
            assertThat(path).isEmptyDirectory();
        }
    }

    @Test
    void opening_deletes_the_state_that_a_killed_agent_was_writing() throws Exception {
        Path draft = Files.createTempFile(Files.createDirectory(path.resolve(".fileswarm")), ".state.json", ".tmp");

        SubscribedFolder.open(path, ArtifactId.parse("anna/app")).close();

        assertThat(draft).doesNotExist();
    }

    @Test
    void the_state_of_an_earlier_release_opens() throws Exception {
        Files.writeString(Files.createDirectory(path.resolve(".fileswarm")).resolve("state.json"), """
                {"format":1,"artifact":"anna/app","versions":[{"number":3,"tree":"%s","body":"%s","file":null,\
                "condition":"COMPLETE"}],"live":3,"pending":null,"failure":null}""".formatted(
                        TestIds.tree("t"), TestIds.content("b")));

        try (SubscribedFolder folder = SubscribedFolder.open(path, ArtifactId.parse("anna/app"))) {
            assertThat(folder.state().live()).isEqualTo(3);
            assertThat(folder.state().find(3).orElseThrow().condition()).isEqualTo(FolderRecord.Condition.COMPLETE);
        }
    }
}
