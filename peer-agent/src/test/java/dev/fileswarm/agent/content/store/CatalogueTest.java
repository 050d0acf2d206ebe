package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("downloads")
class CatalogueTest {
    private final TestContent content = new TestContent(ChunkLayout.ofChunkSize(100_000, 20_000));
    private final TestContent other = TestContent.standard(500);

    @TempDir
    private Path folder;

    private static SharedEntry entry(String path, TestContent content) {
        return new SharedEntry(
                Path.of(path),
                "näme of it.txt",
                content.id(),
                new FileStamp(content.id().sizeBytes(), 1_700_000_000_123_456_789L),
                Optional.of("da39a3ee5e6b4b0d3255bfef95601890afd80709"),
                true);
    }

    @Test
    void lasting_entries_do_not_keep_the_room_of_their_commits() throws Exception {
        Path file = folder.resolve("catalogue.mv");
        CatalogueTables tables = CatalogueTables.open(file, Duration.ZERO);
        for (int number = 0; number < 400; number++) {
            tables.value("v" + number, "x".repeat(800));
            tables.value("latest", "x".repeat(800) + number);
            tables.commit(/* toDisk= */ true);
        }
        tables.abandon();

        assertThat(Files.size(file)).isLessThan(400 * 4_096);
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.values("v")).hasSize(400);
        }
    }

    @Test
    void what_was_shared_is_known_in_a_later_run() throws Exception {
        SharedEntry first = entry("/shared/first", content);
        SharedEntry second = new SharedEntry(
                Path.of("/shared/second"), "second", other.id(), new FileStamp(500, 1), Optional.empty(), false);
        try (Catalogue catalogue = Catalogue.open(folder)) {
            catalogue.share(second, other.manifest());
            catalogue.share(first, content.manifest());
        }
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.shared()).containsExactly(first, second);
            assertThat(catalogue.shared(first.path())).contains(first);
            assertThat(catalogue.shared(Path.of("/shared/third"))).isEmpty();
            assertThat(catalogue.manifest(content.id()).orElseThrow().slice(0, 5))
                    .isEqualTo(content.chunkHashes());
        }
    }

    @Test
    void a_path_has_one_entry_and_a_manifest_stays_as_long_as_somebody_shares_it() throws Exception {
        try (Catalogue catalogue = Catalogue.open(folder)) {
            catalogue.share(entry("/a", content), content.manifest());
            catalogue.share(entry("/a", content), content.manifest());
            catalogue.share(entry("/b", content), content.manifest());
            catalogue.share(entry("/b", other), other.manifest());
            assertThat(catalogue.shared()).containsExactly(entry("/a", content), entry("/b", other));
            assertThat(catalogue.manifest(content.id())).isPresent();

            assertThat(catalogue.unshare(Path.of("/a"))).contains(entry("/a", content));
            assertThat(catalogue.unshare(Path.of("/a"))).isEmpty();
            assertThat(catalogue.manifest(content.id())).isEmpty();
            assertThat(catalogue.manifest(other.id())).isPresent();
        }
        try (Catalogue catalogue = Catalogue.open(folder)) {
            catalogue.unshare(Path.of("/b"));
            assertThat(catalogue.manifest(other.id())).isEmpty();
        }
    }

    @Test
    void a_file_that_many_changes_made_large_is_small_again_in_a_later_run() throws Exception {
        Path file = folder.resolve("catalogue.mv");
        long grownBytes;
        try (Catalogue catalogue = Catalogue.open(folder)) {
            for (int i = 0; i < 500; i++) catalogue.share(entry("/shared/" + i, content), content.manifest());
            catalogue.value("word", "said");
            grownBytes = Files.size(file);
        }
        assertThat(Files.size(file)).isLessThan(grownBytes / 4);
        assertThat(folder).isDirectoryNotContaining(other -> !other.equals(file));
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.shared()).hasSize(500).contains(entry("/shared/499", content));
            assertThat(catalogue.manifest(content.id())).isPresent();
            assertThat(catalogue.value("word")).contains("said");
        }
    }

    /** Returns the file's data before and after it is closed, without the two copies of the header. */
    private List<byte[]> dataAroundClose(int changes) throws IOException {
        Path file = folder.resolve("changed.mv");
        CatalogueTables tables = CatalogueTables.open(file);
        for (int change = 0; change < changes; change++) {
            tables.value("word", "said " + change);
            tables.commit(/* toDisk= */ false);
        }
        byte[] before = Files.readAllBytes(file);
        tables.close();
        return Stream.of(before, Files.readAllBytes(file))
                .map(bytes -> Arrays.copyOfRange(bytes, 8_192, bytes.length))
                .toList();
    }

    @Test
    void closing_does_not_rewrite_a_small_file() throws Exception {
        List<byte[]> data = dataAroundClose(13);
        byte[] before = data.getFirst();
        byte[] after = data.getLast();

        assertThat(after).hasSameSizeAs(before);
        assertThat(IntStream.range(0, before.length)
                        .filter(at -> before[at] != after[at])
                        .map(at -> at / 4_096)
                        .distinct())
                .as("changed blocks, of which the store's closing record takes one")
                .hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void closing_shrinks_a_large_file() throws Exception {
        List<byte[]> data = dataAroundClose(1_000);

        assertThat(data.getLast().length).isLessThan(data.getFirst().length / 2);
    }

    @Test
    void many_small_files_that_are_shared_in_batches_take_little_room() throws Exception {
        try (Catalogue catalogue = Catalogue.open(folder)) {
            for (int batch = 0; batch < 10; batch++) {
                List<HashedEntry> files = new ArrayList<>();
                for (int size = 200 * batch + 1; size <= 200 * (batch + 1); size++) {
                    TestContent small = TestContent.standard(size);
                    files.add(new HashedEntry(entry("/data/file" + size, small), small.manifest()));
                }
                catalogue.shareAll(files);
            }

            assertThat(Files.size(folder.resolve("catalogue.mv"))).isLessThan(2_000 * 500);
            assertThat(catalogue.shared()).hasSize(2_000);
            assertThat(catalogue.manifest(other.id()).orElseThrow().slice(0, 1))
                    .isEqualTo(other.manifest().slice(0, 1));
        }
    }

    @Test
    void downloads_are_known_in_a_later_run() throws Exception {
        DownloadEntry running = new DownloadEntry(content.id(), Path.of("/in"), "a", DownloadEntry.State.RUNNING);
        DownloadEntry paused = new DownloadEntry(other.id(), Path.of("/in"), "b", DownloadEntry.State.PAUSED);
        DownloadEntry finished = new DownloadEntry(content.id(), Path.of("/in"), "a", DownloadEntry.State.FINISHED);
        try (Catalogue catalogue = Catalogue.open(folder)) {
            catalogue.download(running, Map.of(), List.of(), /* toDisk= */ true);
            catalogue.download(paused, Map.of(), List.of(), /* toDisk= */ true);
            assertThat(catalogue.downloads()).containsExactly(running, paused);
            catalogue.download(finished, Map.of(), List.of(), /* toDisk= */ true);
        }
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.downloads()).containsExactly(finished, paused);
            assertThat(catalogue.removeDownload(Path.of("/in"), "b", Map.of(), List.of(), true))
                    .isTrue();
            assertThat(catalogue.removeDownload(Path.of("/in"), "b", Map.of(), List.of(), true))
                    .isFalse();
        }
    }

    @Test
    void values_and_counters_are_kept() throws Exception {
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.value("word")).isEmpty();
            catalogue.value("word", "said");
            assertThat(catalogue.next("epoch")).isEqualTo(1);
            assertThat(catalogue.next("epoch")).isEqualTo(2);
        }
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.value("word")).contains("said");
            assertThat(catalogue.next("epoch")).isEqualTo(3);
        }
    }

    @Test
    void a_counter_gives_no_number_twice_to_many_threads_that_are_interrupted() throws Exception {
        var given = ConcurrentHashMap.<Long>newKeySet();
        try (Catalogue catalogue = Catalogue.open(folder)) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int thread = 0; thread < 40; thread++) {
                    threads.execute(() -> {
                        Thread.currentThread().interrupt();
                        given.add(catalogue.next("n"));
                        assertThat(Thread.interrupted()).isTrue();
                    });
                }
            }
            assertThat(given).hasSize(40);
            assertThat(catalogue.next("n")).isEqualTo(41);
        }
    }

    @Test
    void a_second_opening_in_this_process_is_refused() throws Exception {
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThatThrownBy(() -> Catalogue.open(folder))
                    .satisfies(StoreKind.is(StoreException.Kind.LOCKED))
                    .hasMessageContaining("is in use");
            catalogue.value("still", "works");
        }
    }

    @Test
    void nothing_that_was_told_is_lost_when_the_process_is_killed() throws Exception {
        for (int round = 0; round < 3; round++) {
            List<String> told = new ArrayList<>();
            try (ChildProcess writer = ChildProcess.start(Writer.class, List.of(), folder)) {
                writer.await("open");
                assertThatThrownBy(() -> Catalogue.open(folder))
                        .satisfies(StoreKind.is(StoreException.Kind.LOCKED))
                        .hasMessageContaining("another process");
                for (int line = 0; line < 20; line++) told.add(writer.readLine());
                told.addAll(writer.kill());
            }
            long last = told.stream()
                    .filter(line -> line.endsWith("."))
                    .mapToLong(line -> Long.parseLong(line.substring(0, line.length() - 1)))
                    .max()
                    .orElseThrow();
            try (Catalogue catalogue = Catalogue.open(folder)) {
                assertThat(catalogue.next("n")).isGreaterThan(last);
                assertThat(catalogue.shared(Path.of("/shared/" + last))).isPresent();
                assertThat(catalogue.manifest(other.id())).isPresent();
            }
        }
    }

    @Test
    void a_damaged_file_is_refused_with_what_to_do() throws Exception {
        Catalogue.open(folder).close();
        Path file = folder.resolve("catalogue.mv");
        Files.write(file, new byte[8_192]);
        assertThatThrownBy(() -> Catalogue.open(folder))
                .satisfies(StoreKind.is(StoreException.Kind.DISK_FAILED))
                .hasMessageContaining("is damaged; move it away");
    }

    @Test
    void a_file_that_is_away_is_known_as_that_in_a_later_run() throws Exception {
        SharedEntry away = entry("/shared/first", content).awaySince(1_700_000_000_000L);
        try (Catalogue catalogue = Catalogue.open(folder)) {
            catalogue.share(away, content.manifest());
        }
        try (Catalogue catalogue = Catalogue.open(folder)) {
            assertThat(catalogue.shared()).containsExactly(away);
        }
    }

    @Test
    void a_path_that_the_locale_cannot_write_is_no_damage() throws Exception {
        try (Catalogue catalogue = Catalogue.open(folder)) {
            catalogue.share(entry("/shared/first", content), content.manifest());
        }
        String unwritable = "/shared/\ud83d"; // in UTF-8; in the C locale every letter with an accent is
        try (MVStore store = MVStore.open(folder.resolve("catalogue.mv").toString())) {
            MVMap<String, byte[]> shared = store.openMap(
                    "shared",
                    new MVMap.Builder<String, byte[]>()
                            .keyType(StringDataType.INSTANCE)
                            .valueType(ByteArrayDataType.INSTANCE));
            shared.put(unwritable, shared.remove("/shared/first"));
        }

        assertThatThrownBy(() -> Catalogue.open(folder))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("locale")
                .hasMessageEndingWith("; set LC_ALL=C.UTF-8")
                .hasMessageNotContaining("damaged");
    }

    @Test
    void it_is_not_opened_through_a_link() throws Exception {
        Files.createSymbolicLink(folder.resolve("catalogue.mv"), folder.resolve("elsewhere"));
        assertThatThrownBy(() -> Catalogue.open(folder)).satisfies(StoreKind.is(StoreException.Kind.NOT_PLAIN_FILE));
    }

    @Test
    void a_closed_catalogue_says_so() throws Exception {
        Catalogue catalogue = Catalogue.open(folder);
        catalogue.close();
        catalogue.close();
        assertThatThrownBy(catalogue::shared)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("closed");
    }

    /** Shares and counts until it is killed, and tells each number once it is kept. */
    static final class Writer {
        public static void main(String[] arguments) throws Exception {
            TestContent content = TestContent.standard(500);
            try (Catalogue catalogue = Catalogue.open(Path.of(arguments[0]))) {
                System.out.println("open");
                while (true) {
                    long next = catalogue.next("n");
                    catalogue.share(entry("/shared/" + next, content), content.manifest());
                    System.out.println(next + ".");
                }
            }
        }
    }
}
