package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.namesIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.migration.HomeFormat;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** Today's agents read a release's shelf, and finish what its killed agents began. See tests/compatibility/supplement.py. */
@Tag("slow")
@Tag("upgrades")
@Execution(ExecutionMode.CONCURRENT)
@Needs(Ability.FILE_MODES)
class ReleasedSupplementTest {
    private static final Release RELEASE = Release.TENTH_SUPPLEMENT;
    private static final int LARGE_BYTES = 17 << 20;

    @TempDir
    Path folder;

    private ReleasedCluster cluster;

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void a_file_is_restored_from_a_shelf() throws Exception {
        restore("bea");
        cluster.startAgent("bea");

        cluster.run("bea", "get", "--history", "abe/reel:v1/film", "-o", "first");

        assertRepeats("bea/first", "film 1\n", LARGE_BYTES);
        assertThat(cluster.run("bea", "status").getLast().requiredAt("/history/elsewhere"))
                .singleElement()
                .satisfies(shelf -> assertThat(Path.of(join(shelf, "path"))).hasParent(folder.resolve("bea")));
    }

    @Test
    void an_evicted_file_is_listed_as_out_of_room() throws Exception {
        restore("abe");
        cluster.startAgent("abe");

        assertThat(fields(cluster.run("abe", "versions", "abe/reel/film"), "revision", "version", "outOfRoom"))
                .containsExactly("2 false", "1 true");
    }

    @Test
    void the_indexes_of_a_killed_syncs_table_find_their_rows() throws Exception {
        restore("cleo");
        Path home = folder.resolve("cleo/home");
        HomeFormat.migrate(home);
        UUID desk = UUID.nameUUIDFromBytes("abe/desk".getBytes(StandardCharsets.UTF_8));

        try (StoredTable stored = StoredTable.open(home.resolve("store/syncs/" + desk + "/table.mv"))) {
            PathTable table = new PathTable(stored);

            assertThat(table.list(PathTable.Index.DUE).map(PathRow::path)).contains("memo");
            assertThat(table.list(PathTable.Index.UNREAD).map(PathRow::path)).containsExactly("draft");
            assertThat(table.namesakesOf("Readme").map(PathRow::path)).containsExactly("README");
            assertThat(table.get("dropped/notes.local").disk().isBlockedBy(Obstacle.OfDisk.IGNORED))
                    .isTrue();
            assertThat(Obstacle.REASONS.stream()
                            .flatMap(reason -> table.waitingFor(reason).map(row -> row.path() + " " + reason)))
                    .contains(
                            "README IMPOSSIBLE_NAME",
                            "draft UNREAD",
                            "dropped LEFT_OVER",
                            "notes.old WAS_IGNORED",
                            "outside LINK_LEADS_OUTSIDE",
                            "pipe SPECIAL",
                            "pipe/file DEPENDS",
                            "replaced IGNORED_FILES_IN_THE_WAY",
                            "report UNFINISHED");
        }
    }

    @Test
    void a_killed_sync_publishes_what_it_had_not_hashed_and_keeps_its_obstacles() throws Exception {
        restore("abe", "cleo");
        cluster.acceptPushes("abe", "desk");
        cluster.startAgent("abe");

        cluster.startAgent("cleo");

        awaitText("abe/desk/draft", "draft by cleo");
        awaitText("abe/desk/report", "still being written");
        awaitCommand()
                .untilAsserted(() -> assertThat(join(cluster.sync("cleo", "abe/desk"), "problem"))
                        .contains("notes.old", "outside", "pipe", "replaced"));
        assertThat(namesIn(folder.resolve("abe/desk")))
                .containsExactlyInAnyOrder(
                        ".fileswarmignore", "Readme", "draft", "minutes", "pipe", "replaced", "report");
        assertThat(folder.resolve("cleo/desk/memo")).doesNotExist();
        for (String name : List.of("dropped/notes.local", "replaced/notes.local", "notes.old"))
            assertThat(folder.resolve("cleo/desk").resolve(name)).hasContent("only for cleo");

        for (String name : List.of("pipe", "replaced/notes.local"))
            Files.delete(folder.resolve("cleo/desk").resolve(name));

        awaitText("cleo/desk/pipe/file", "a folder in place of a pipe");
        awaitText("cleo/desk/replaced", "a file in place of a folder");
    }

    @Test
    void an_incoming_deletion_stays_held_until_it_is_allowed() throws Exception {
        restore("cleo");
        cluster.acceptPushes("cleo", "album");
        cluster.startAgent("cleo");

        JsonNode sync = cluster.awaitSync("cleo", "cleo/album", "held", RELEASE.latest("cleo/album"));
        assertThat(join(sync.required("unshared"), "heldIncomingDeletions")).isEqualTo("1");
        assertThat(folder.resolve("cleo/album/photo")).exists();

        cluster.run("cleo", "sync", "album", "cleo/album", "--allow", "deletion");

        await().untilAsserted(
                        () -> assertThat(namesIn(folder.resolve("cleo/album"))).containsExactly("caption"));
    }

    @Test
    void the_unflushed_snapshot_of_a_killed_push_is_served() throws Exception {
        restore("dan", "fay");
        Files.delete(folder.resolve("dan/dump/data"));
        cluster.startAgent("dan");
        cluster.startAgent("fay");

        cluster.run("fay", "get", "dan/dump", "--give-up-after", "60");

        assertRepeats("fay/dump/data", "dump 1\n", LARGE_BYTES);
    }

    @Test
    void a_watch_with_a_stand_in_publishes_the_finished_file_and_keeps_the_former_one() throws Exception {
        restore("dan");
        cluster.acceptPushes("dan", "logbook");
        cluster.startAgent("dan");
        cluster.awaitSync("dan", "dan/logbook", "current", 3);

        cluster.run("dan", "get", "--history", "dan/logbook:v2/entries", "-o", "former");

        assertThat(folder.resolve("dan/former")).hasContent("entries 1");
    }

    @Test
    void the_file_that_a_killed_update_displaced_goes_to_history() throws Exception {
        restore("abe", "emil");
        cluster.startAgent("abe");
        cluster.startAgent("emil");

        cluster.run("emil", "get", "abe/letter", "--give-up-after", "60");
        cluster.run("emil", "get", "--history", "abe/letter:v1/text", "-o", "first");

        assertThat(namesIn(folder.resolve("emil/letter"))).containsExactly("text");
        assertThat(folder.resolve("emil/letter/text")).hasContent("letter 2");
        assertThat(folder.resolve("emil/first")).hasContent("letter 1");
    }

    @Test
    void a_partial_copy_serves_a_large_file_with_its_edges() throws Exception {
        restore("emil", "fay");
        cluster.startAgent("emil");
        cluster.startAgent("fay");

        cluster.run("fay", "get", "abe/atlas", "--include", "east", "--give-up-after", "60");

        assertRepeats("fay/atlas/east", "east 1\n", 9 << 17);
    }

    @Test
    void a_pushed_tree_remembers_which_file_was_mapped() throws Exception {
        restore("abe");
        List<Integer> numbers = new ArrayList<>();

        try (DirectoryStream<Path> trees = Files.newDirectoryStream(folder.resolve("abe/home/store/trees"))) {
            for (Path tree : trees) new TreeMetadata(tree).readMapped().stream().forEach(numbers::add);
        }

        assertThat(numbers).as("scores.bin, which follows the film").containsExactly(1);
    }

    private void restore(String... peers) throws Exception {
        folder = folder.toRealPath();
        cluster = new ReleasedCluster(RELEASE, folder, peers);
    }

    private void assertRepeats(String file, String text, int sizeBytes) throws IOException {
        byte[] repeated = text.repeat(sizeBytes / text.length() + 1).getBytes(StandardCharsets.UTF_8);
        assertThat(Arrays.mismatch(Files.readAllBytes(folder.resolve(file)), Arrays.copyOf(repeated, sizeBytes)))
                .as("the first wrong byte of %s", file)
                .isEqualTo(-1);
    }

    private void awaitText(String file, String text) {
        await().untilAsserted(() -> assertThat(folder.resolve(file)).hasContent(text));
    }
}
