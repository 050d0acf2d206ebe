package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.migration.HomeFormat;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.content.tree.scan.LeftOut;
import dev.fileswarm.agent.fleet.subscription.SubscriptionList;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.gateway.http.ModificationTimes;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** Today's code reads the records of a release whose loss an agent would pass over in silence. No agent runs. */
@ParameterizedClass
@Releases(from = Release.TENTH)
@Needs(Ability.FILE_MODES)
class ReleasedRecordsTest {
    private static final String KNOWN_VERSION_KEY = "k";

    @TempDir
    Path folder;

    @Parameter
    Release release;

    @Test
    void each_table_knows_its_head_and_has_the_keys_that_its_rows_get_today() throws Exception {
        List<String> keys = new ArrayList<>();
        for (String peer : List.of("ines", "jon", "kai", "lena", "mona", "nils", "olga")) {
            for (Path sync : foldersIn(restoreHome(peer).resolve("store/syncs"))) {
                try (StoredTable stored = StoredTable.open(sync.resolve("table.mv"));
                        StoredTable rebuilt = StoredTable.open(sync.resolve("rebuilt.mv"))) {
                    PathTable table = new PathTable(stored);
                    copyRows(table, new PathTable(rebuilt));
                    table.addMissingKeys();

                    assertThat(table.knows(Annex.Mark.of(table.state().head().id())))
                            .as("%s", sync)
                            .isTrue();
                    assertThat(stored.version()).as("%s", sync).isPresent();
                    assertThat(rowKeysOf(stored)).as("%s", sync).isEqualTo(rowKeysOf(rebuilt));
                    keys.addAll(rowKeysOf(stored));
                }
            }
        }

        assertThat(keys).extracting(key -> key.charAt(0)).contains('a', 'c', 'h', 'o', 'r', 'v', 'w', 'x');
    }

    @Test
    void a_subscribed_folder_without_its_state_is_taken_for_a_missing_disk() throws Exception {
        Path home = restoreHome("paul");
        Files.move(home.resolveSibling("srv/.fileswarm"), folder.resolve("unmounted"));

        var known = new KnownFolders(home, /* hasHadSubscriptions= */ true, /* recreatesFolders= */ false);

        assertThat(SubscriptionList.load(home, List.of()).all()).singleElement().matches(known::hasLostState);
    }

    @Test
    void a_pushed_tree_remembers_what_it_left_out() throws Exception {
        List<String> paths = new ArrayList<>();
        for (Path tree : foldersIn(restoreHome("uma").resolve("store/trees")))
            paths.addAll(LeftOut.read(new TreeMetadata(tree)).paths().values());

        assertThat(paths).containsExactly("scratch");
    }

    @Test
    void a_gateway_keeps_the_time_since_which_a_name_has_had_its_content() throws Exception {
        String name = "files/poster.txt";
        Path times = restoreHome("gus").resolve("store/gateway/modified");
        UUID file = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        String[] recorded =
                Files.readString(times.resolve(file.toString())).strip().split(" ", -1);

        Instant modified = new ModificationTimes(times, InstantSource.fixed(Instant.EPOCH)).of(name, recorded[0]);

        assertThat(modified).isEqualTo(Instant.ofEpochSecond(Long.parseLong(recorded[1])));
    }

    private Path restoreHome(String peer) throws Exception {
        Path real = folder.toRealPath();
        ReleasedFiles.restore(release, real, Set.of(peer));
        Path home = real.resolve(peer).resolve("home");
        HomeFormat.migrate(home);
        return home;
    }

    private static List<Path> foldersIn(Path parent) throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(Files::isDirectory).toList();
        }
    }

    private static void copyRows(PathTable from, PathTable to) {
        List<PathRow> rows = from.below("").toList();
        rows.forEach(to::put);
        rows.forEach(row -> to.park(row.path(), row.waiting()));
    }

    private static List<String> rowKeysOf(StoredTable table) {
        return Stream.iterate(table.ceilingKey(""), Objects::nonNull, key -> table.ceilingKey(key + "/"))
                .filter(key -> !key.startsWith(KNOWN_VERSION_KEY))
                .toList();
    }
}
