package dev.fileswarm.agent.folder.working;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an agent makes of the copies that a crash or an earlier release has left without a working copy. */
@Tag("slow")
@Tag("watches")
class WorkingCopyRecordsTest extends SubscriberFixture {
    /** Stops the agent, and returns the folder of its only copy. */
    private Path dropRecords(String name) throws IOException {
        agents.stop(name);
        Folders.deleteRecursively(agents.home(name).resolve("store/working-copies"));
        try (Stream<Path> copies = Files.list(agents.home(name).resolve("store/trees"))) {
            Path copy = copies.findFirst().orElseThrow();
            Files.delete(copy.resolve("accounted"));
            return copy;
        }
    }

    @Test
    void a_push_that_was_served_but_not_recorded_keeps_its_tag_and_options() throws Exception {
        PushRequest request = PushRequest.of(source, PushTarget.parse("app:beta"))
                .options(new PushOptions(List.of("lib"), SymbolicLinkPolicy.FOLLOW, false))
                .build();
        agents.push(request);

        dropRecords("anna");

        assertThat(agents.agent("anna").trees().folders())
                .singleElement()
                .extracting(FolderStatus::tag, FolderStatus::lastPush)
                .containsExactly("beta", request.options());
    }

    @Test
    void the_files_of_an_earlier_releases_interrupted_update_are_no_edits() throws Exception {
        agents.agent("ben").fetch(TreeAgents.request(push("one"), into), NOBODY);
        Files.writeString(source.resolve("lib/code"), "of the second");
        ArtifactVersion second = push("two");
        agents.agent("ben").trees().index(second, FetchOptions.DEFAULT, NOBODY);
        Files.writeString(dropRecords("ben").resolve("begun-updates"), second.tree() + "\n");
        Files.writeString(into.resolve("lib/code"), "of the second");
        Files.writeString(source.resolve("lib/code"), "code");

        agents.agent("ben").fetch(TreeAgents.request(push("three"), into), NOBODY);

        assertThat(TestTree.describe(into)).isEqualTo(TestTree.describe(source));
    }

    @Test
    void a_renamed_folder_is_served_again_only_when_it_is_used_for_its_artifact() throws Exception {
        ArtifactVersion version = push("one");
        Path renamed = Files.move(source, folder.resolve("renamed"));
        Path store = agents.home("anna").resolve("store");

        agents.push(renamed, "other");
        assertThat(StoredTrees.list(store))
                .extracting(ServedCopy::path)
                .containsExactlyInAnyOrder(source.toString(), renamed.toString());

        agents.agent("anna").fetch(TreeAgents.request(version, renamed), NOBODY);
        assertThat(StoredTrees.list(store)).extracting(ServedCopy::path).containsOnly(renamed.toString());
    }

    @Test
    void a_subscriptions_version_never_becomes_a_working_copy() throws Exception {
        subscribe(2, null);
        rollOut("one");
        assertThat(agents.agent("ben").trees().folders()).isEmpty();

        dropRecords("ben");

        assertThat(agents.agent("ben").trees().folders()).isEmpty();
    }
}
