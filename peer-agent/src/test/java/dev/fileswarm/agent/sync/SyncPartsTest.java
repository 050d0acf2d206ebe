package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.subscription.PathSelection;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that take a part, and a sync that is paused. */
@Tag("slow")
@Tag("sync")
class SyncPartsTest extends SyncFixture {
    private WatchStatus select(String machine, List<String> include, List<String> exclude) throws Exception {
        SyncRequest request = new SyncRequest(
                folderOf(machine).toString(),
                PushTarget.parse(DOCS),
                List.of(),
                List.of(),
                /* keepsBoth= */ false,
                List.of(),
                new PathSelection(include, exclude),
                null,
                /* sharesHistory= */ false);
        return trees(machine).sync(request, NOBODY);
    }

    private void awaitFiles(String machine, String... paths) {
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(filesOf(machine)).containsOnlyKeys(paths);
            assertThat(statusOf(machine).state()).isEqualTo(WatchStatus.State.CURRENT);
        });
    }

    private List<String> members() throws Exception {
        return agents.agent("anna").syncs().members(docs.toRealPath().toString()).stream()
                .map(member -> member.name() + " " + member.role() + " " + member.state())
                .toList();
    }

    @Test
    void a_part_follows_its_folder_and_the_members_own_files_travel_from_outside_it() throws Exception {
        write("raw/big.txt", "raw");
        share(List.of("ben", "carl"), List.of());
        select("ben", List.of("sub"), List.of());
        awaitFiles("ben", "sub/b.txt");
        await().untilAsserted(() ->
                assertThat(members()).containsExactly("anna owner whole", "ben writer part", "carl writer invited"));

        Files.move(docs.resolve("sub"), docs.resolve("moved"));
        awaitFiles("ben", "moved/b.txt");
        write("moved/c.txt", "sea");
        save("ben", "raw/mine.txt", "Ben's");
        awaitFile("anna", "raw/mine.txt", "Ben's");
        awaitFiles("ben", "moved/b.txt", "moved/c.txt", "raw/mine.txt");

        await().until(() -> !statusOf("ben").hasUnsent());
        Folders.deleteRecursively(folderOf("ben").resolve("raw"));
        Files.delete(folderOf("ben").resolve("moved/c.txt"));
        awaitFiles("anna", "a.txt", "moved/b.txt", "raw/big.txt", "raw/mine.txt");

        select("ben", List.of(), List.of());
        assertThat(awaitEqual(List.of("anna", "ben"))).hasSize(4);
    }

    @Test
    void a_narrower_part_frees_only_what_a_whole_member_has_and_the_last_one_keeps_all() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(List.of("anna", "ben"));

        select("ben", List.of(), List.of("sub"));
        awaitFiles("ben", "a.txt");
        await().untilAsserted(() -> assertThat(folderOf("ben").resolve("sub")).doesNotExist());
        assertThat(agents.agent("ben").history().usage().bytes()).isLessThan(5_000);

        assertThat(select("anna", List.of(), List.of("sub")).unshared().isNarrowing())
                .isTrue();
        assertThat(filesOf("anna")).containsKey("sub/b.txt");

        select("ben", List.of(), List.of());
        awaitFiles("ben", "a.txt", "sub/b.txt");
        awaitFiles("anna", "a.txt");
        await().until(() -> !statusOf("anna").unshared().isNarrowing());
    }

    @Test
    void a_member_takes_the_ignore_file_whatever_its_part() throws Exception {
        write(".fileswarmignore", "*.log\n");
        share(List.of("ben"), List.of());
        select("ben", List.of("sub"), List.of());

        save("ben", "sub/private.log", "mine");
        save("ben", "sub/c.txt", "sea");

        awaitFiles("anna", ".fileswarmignore", "a.txt", "sub/b.txt", "sub/c.txt");
    }

    @Test
    void emptying_a_part_is_held_like_emptying_the_folder() throws Exception {
        share(List.of("ben"), List.of());
        select("ben", List.of("sub"), List.of());

        Folders.deleteRecursively(folderOf("ben").resolve("sub"));

        awaitState("ben", WatchStatus.State.HELD, "would delete 1 file");
        assertThat(filesOf("anna")).containsKey("sub/b.txt");
    }

    @Test
    void a_paused_sync_moves_nothing_even_after_a_restart() throws Exception {
        shareWithAll();
        String bens = folderOf("ben").toRealPath().toString();
        assertThat(agents.agent("ben").syncs().setPaused(bens, true)).isTrue();
        agents.stop("ben");

        assertThat(statusOf("ben").activity()).isEqualTo("paused");
        save("ben", "b.txt", "Ben's");
        save("anna", "a.txt", "second");
        awaitEqual(List.of("anna", "carl"));
        await().untilAsserted(() -> assertThat(members()).contains("ben writer paused", "carl writer whole"));
        assertThat(filesOf("ben")).containsEntry("a.txt", "first");
        assertThat(filesOf("anna")).doesNotContainKey("b.txt");

        agents.agent("ben").syncs().setPaused(bens, false);
        assertThat(awaitEqual(TEAM)).containsEntry("a.txt", "second").containsEntry("b.txt", "Ben's");
    }
}
