package dev.fileswarm.agent.mount;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.mount.MountRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read gives the right bytes or an error, and fetches little else. */
@Tag("slow")
@Tag("mounts")
class MountReadsTest extends MountFixture {
    private static final int CHUNK_BYTES = 256 << 10;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void random_reads_equal_the_source_although_the_cache_is_smaller_than_a_file(boolean isChange) throws Exception {
        write("medium.bin", TestTree.randomBytes(-2, 700_000));
        assertThat((isChange ? sync() : push()).tree().isChange()).isEqualTo(isChange);
        mount(with(request(""), isChange, false, 2 << 20));

        try (ExecutorService readers = Executors.newCachedThreadPool()) {
            for (Future<Object> reader : readers.invokeAll(IntStream.range(0, 4)
                    .<Callable<Object>>mapToObj(seed -> () -> readAtRandom(new Random(seed)))
                    .toList())) reader.get();
        }
        shell("diff -r -x '.fileswarm*' data mounted");
    }

    private Object readAtRandom(Random random) throws IOException {
        for (int count = 0; count < 40; count++) {
            String path = List.of("large.bin", "medium.bin", small(random.nextInt(SMALL_FILES)))
                    .get(random.nextInt(3));
            try (RandomAccessFile source =
                            new RandomAccessFile(data.resolve(path).toFile(), "r");
                    RandomAccessFile shown =
                            new RandomAccessFile(point.resolve(path).toFile(), "r")) {
                long offset = random.nextLong(source.length());
                byte[] expected = new byte[(int) Math.min(source.length() - offset, random.nextInt(400_000))];
                byte[] found = new byte[expected.length];
                source.seek(offset);
                source.readFully(expected);
                shown.seek(offset);
                shown.readFully(found);
                assertThat(Arrays.mismatch(found, expected))
                        .as("%s at %d", path, offset)
                        .isEqualTo(-1);
            }
        }
        return random;
    }

    @Test
    void programs_find_links_executable_bits_odd_names_and_long_folders() throws Exception {
        write("bin/run", "#!/bin/sh\necho ran\n".getBytes(StandardCharsets.UTF_8));
        write("-odd näme, \"x\"", new byte[0]);
        for (int number = 0; number < 1_500; number++)
            write("long/" + "n".repeat(number % 90) + number, new byte[] {1});
        shell("chmod +x data/bin/run; ln -s bin/run data/link; mkdir data/void");
        push();
        mount();

        assertThat(shell("mounted/link; readlink mounted/link; test -x mounted/large.bin || echo plain"))
                .isEqualTo("ran\nbin/run\nplain\n");
        assertThat(shell("cd mounted; find . ! -type d -printf '%p %y %s\\n' -o -print | sort"))
                .isEqualTo(shell("cd data; find . ! -type d -printf '%p %y %s\\n' -o -print | sort"));
        shell("mkdir copy; tar --sparse -C mounted -c . | tar -C copy -x; diff -r data copy");
        assertThat(shell("du -k mounted/large.bin")).startsWith(LARGE_BYTES / 1024 + "\t");
    }

    @Test
    void a_file_of_over_four_gibibytes_is_read_at_its_end() throws Exception {
        shell("truncate -s 4100M data/huge; printf end >> data/huge");
        push();
        mount();

        assertThat(shell("tail -c 3 mounted/huge")).isEqualTo("end");
        // The body's chunks have 1 MiB, so a small part of a file comes in the file's own chunks.
        long before = sentBytes();
        shell("dd if=mounted/large.bin bs=4k skip=300 count=1 of=/dev/null");
        assertThat(sentBytes() - before).isLessThan(2 * CHUNK_BYTES);
        assertReadable("large.bin");
    }

    @Test
    void a_few_reads_fetch_little_else_and_many_fetch_their_folder() throws Exception {
        push();
        mount();
        long before = sentBytes();

        assertReadable(small(7), small(90), small(150));
        assertThat(sentBytes() - before).isLessThan(4 * SMALL_BYTES);
        shell("dd if=mounted/large.bin bs=4k skip=700 count=1 of=/dev/null");
        assertThat(sentBytes() - before).isLessThan(4 * SMALL_BYTES + 2 * CHUNK_BYTES);

        for (int number = 0; number < 40; number++) assertReadable(small(number * 37 % SMALL_FILES));
        await().until(() -> sentBytes() - before > SMALL_FILES * SMALL_BYTES);
    }

    @Test
    void the_cache_survives_a_new_version_and_a_restart() throws Exception {
        push();
        mount();
        assertReadable("large.bin", small(7));
        mounts("ben").unmount(point.toString());
        Files.move(data.resolve("large.bin"), data.resolve("moved.bin"));
        write("a-first.bin", TestTree.randomBytes(-2, 333_333));
        push();
        mount();
        agents.stop("ben");
        mounts("ben");
        long before = sentBytes();

        assertReadable("moved.bin", small(7));

        assertThat(sentBytes()).isEqualTo(before);
    }

    @Test
    void without_any_other_machine_cached_files_work_and_others_fail_with_a_cause() throws Exception {
        patience = Duration.ofSeconds(1);
        push();
        mounts("ben").mount(with(request("small"), false, false, 1 << 30), NOBODY);
        byte[] cached = await().ignoreExceptions().until(() -> Files.readAllBytes(point.resolve("007.bin")), _ -> true);
        agents.stop("anna");
        agents.stop("ben");
        assertThat(point).doesNotExist();
        Folders.deleteRecursively(StoreFile.INDEXES.in(HomeFile.STORE.in(agents.home("ben"))));
        agents.tracker.close();
        mounts("ben");

        await().ignoreExceptions().until(() -> Arrays.equals(Files.readAllBytes(point.resolve("007.bin")), cached));
        assertThatThrownBy(() -> Files.readAllBytes(point.resolve("100.bin")))
                .hasMessageContaining("Input/output error");
        assertThat(status().problem()).contains("cannot read \"small/100.bin\"", "not available");
    }

    @Test
    void a_machine_passes_on_its_cache_and_its_corrupt_bytes_reach_no_reader() throws Exception {
        push();
        mount();
        assertReadable("large.bin", small(7), small(90));
        agents.stop("anna");
        Path cache = StoreFile.MOUNT_CACHE.in(HomeFile.STORE.in(agents.home("ben")));
        String spoilt = new StreamHasher().hash(data.resolve(small(90))).toString();
        try (Stream<Path> files = Files.walk(cache)) {
            Files.write(files.filter(file -> file.endsWith(spoilt)).findFirst().orElseThrow(), new byte[SMALL_BYTES]);
        }
        MountRequest request = request("");
        point = point.resolveSibling("carls");
        patience = Duration.ofSeconds(2);
        mounts("carl").mount(request.at(point, request.version()), NOBODY);

        await().ignoreExceptions().untilAsserted(() -> assertReadable("large.bin", small(7)));
        assertThatThrownBy(() -> Files.readAllBytes(point.resolve(small(90))))
                .hasMessageContaining("Input/output error");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_prefetched_mount_needs_no_source(boolean isChange) throws Exception {
        ArtifactVersion version = isChange ? sync() : push();
        assertThatThrownBy(() -> mount(with(request(""), false, true, 2 << 20)))
                .hasMessageContaining("--prefetch needs a cache");
        assertThat(point).doesNotExist();

        mount(with(request(""), false, true, 1 << 30));
        await().until(() -> status().prefetchedBytes() == version.size());
        agents.stop("anna");

        shell("diff -r -x '.fileswarm*' data mounted");
    }
}
