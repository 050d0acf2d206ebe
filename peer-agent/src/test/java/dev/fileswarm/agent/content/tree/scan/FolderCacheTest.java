package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.FolderFuzzer;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("artifacts")
@Needs(Ability.INOTIFY)
class FolderCacheTest extends ScanFixture {
    private final FolderCache cache = new FolderCache();
    private final List<String> seen = new ArrayList<>();
    private Path work;

    @BeforeEach
    void scanALargeTree() throws Exception {
        work = source.resolve("work");
        FolderFuzzer.fill(work);
        FolderFuzzer.pad(source.resolve("padding"), SecondLook.MIN_SPARED_ENTRIES);
        Files.write(source.resolve("separator"), new byte[MIB]); // ends the pack of the padding
        Files.writeString(source.resolve(ScanOptions.IGNORE_FILE), "*.log\n/work/c/c/\n");
        scan();
        scan(options(cache));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void a_scan_from_events_equals_a_full_one(long seed) throws Exception {
        FolderFuzzer edits = new FolderFuzzer(seed);
        for (int round = 0; round < 25; round++) {
            for (int edit = 0; edit <= round % 3; edit++) edits.apply(work).forEach(cache::touch);
            assertEqualsFullScan();
        }
    }

    @Test
    void added_replaced_and_removed_entries_need_no_events() throws Exception {
        for (String command : List.of(
                "echo new >work/a/new",
                "mv work/a/new work/b/d",
                "ln -sfn c work/a/a/a/b",
                "rm -r work/b/b",
                "mv work/c work/e",
                "echo d >work/a/.fileswarmignore",
                "touch work/x.log")) {
            shell(command);

            assertEqualsFullScan();
        }
    }

    @Test
    void only_the_paths_of_events_are_examined_until_there_are_too_many() throws Exception {
        TreeId before = scan().id();
        Files.writeString(source.resolve("padding/f0"), "edited without an event");
        assertThat(scan(options(cache)).id()).isEqualTo(before);

        for (int event = 0; event <= FolderCache.MAX_TOUCHED_PATHS; event++) cache.touch(work.resolve("gone" + event));
        assertEqualsFullScan();
    }

    @Test
    void an_overflow_examines_everything() throws Exception {
        Files.writeString(source.resolve("padding/f0"), "edited without an event");
        cache.touch(source);
        assertEqualsFullScan();
    }

    @Test
    void an_edit_shows_under_all_names_of_a_file() throws Exception {
        cache.touch(
                Files.writeString(Files.createLink(work.resolve("second"), source.resolve("padding/f0")), "edited"));
        assertEqualsFullScan();
        Files.writeString(work.resolve("second"), "edited again");
        Files.delete(work.resolve("second"));
        cache.touch(work.resolve("second"));
        assertEqualsFullScan();
    }

    @Test
    void a_file_is_never_read_under_an_outdated_status() throws Exception {
        Files.writeString(source.resolve("padding/f0"), "edited without an event");
        cache.touch(Files.writeString(source.resolve("padding/f50"), "its neighbour in a pack"));
        assertThatThrownBy(() -> scan(options(cache)))
                .isInstanceOf(ScanException.class)
                .hasMessageContaining("f0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_scan_does_not_mix_files_from_before_and_after_a_change(boolean hasEvents) throws Exception {
        ScanScreen writer = new ScanScreen() {
            @Override
            public Choice choose(String path, Path location, FileStatus status) throws IOException {
                if (path.equals("separator")) {
                    cache.touch(Files.writeString(source.resolve("padding/f0"), "listed already"));
                    cache.touch(Files.writeString(work.resolve("a/new"), "yet to be listed"));
                }
                return Plain.TAKE;
            }

            @Override
            public FolderCache cache() {
                return hasEvents ? cache : null;
            }
        };
        assertThatThrownBy(() -> scan(ScanOptions.DEFAULT.withScreen(writer)))
                .isInstanceOf(ScanException.class)
                .hasMessageContaining("f0");
    }

    /** Compares the tree, and all that the guards decide from. */
    private void assertEqualsFullScan() throws Exception {
        ScanResult fromEvents = scan(options(cache));
        List<String> seenFromEvents = List.copyOf(seen);
        TreeMetadata metadata = new TreeMetadata(folder.resolve("full"));
        ScanResult full = TreeScanner.scan(source, options(null), metadata, null, HashProgress.NONE);
        assertThat(fromEvents.id()).isEqualTo(full.id());
        assertThat(fromEvents.summary()).isEqualTo(full.summary());
        assertThat(seenFromEvents).isEqualTo(seen);
        assertThat(LeftOut.read(latest)).isEqualTo(LeftOut.read(metadata));
    }

    private ScanOptions options(FolderCache used) {
        seen.clear();
        return ScanOptions.DEFAULT.withScreen(new ScanScreen() {
            @Override
            public Choice choose(String path, Path location, FileStatus status) {
                seen.add(path + " " + status);
                return Plain.TAKE;
            }

            @Override
            public FolderCache cache() {
                return used;
            }
        });
    }
}
