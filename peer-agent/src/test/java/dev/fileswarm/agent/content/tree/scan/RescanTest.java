package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TimestampGuard;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnDisk;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.content.TreeId;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RescanTest extends ScanFixture {
    private static final ScanOptions REHASH = ScanOptions.DEFAULT.withRehash(true);
    private static final String KEY = "AGE-SECRET-KEY-1" + "Q7".repeat(29);

    @Test
    void an_unchanged_folder_is_read_only_with_rehash() throws Exception {
        TestTree tree = TestTree.random(1);
        tree.writeFolder(source);
        long totalBytes = scan().bytesRead();

        ScanResult again = scan();

        assertThat(again.id()).isEqualTo(tree.id());
        assertThat(again.bytesRead()).isZero();
        assertThat(scan(REHASH).bytesRead()).isEqualTo(totalBytes).isPositive();
    }

    @Test
    void a_change_that_keeps_size_and_mtime_costs_reading_its_segment() throws Exception {
        TestTree tree = new TestTree();
        for (int number = 0; number < 80; number++) tree.file("part" + number, new byte[100_000]);
        Path changed = tree.writeFolder(source).resolve("part40");
        ScanResult before = scan();
        FileTime modified = Files.getLastModifiedTime(changed);
        Files.setLastModifiedTime(Files.write(changed, TestTree.randomBytes(1, 100_000)), modified);

        ScanResult after = scan();

        assertThat(after.bytesRead()).isEqualTo(segmentOf("part40").fileBytes()).isLessThan(before.bytesRead());
        assertThat(after.id()).isNotEqualTo(before.id()).isEqualTo(scan(REHASH).id());
    }

    @Test
    void a_large_file_that_gains_or_loses_its_padding_has_only_its_tail_read() throws Exception {
        TestTree tree = new TestTree().file("a", TestTree.randomBytes(1, MIB + 100));
        tree.writeFolder(source);
        ScanResult alone = scan();

        Files.writeString(source.resolve("b"), "x");
        ScanResult padded = scan();
        Files.delete(source.resolve("b"));
        ScanResult aloneAgain = scan();

        assertThat(padded.id()).isEqualTo(tree.file("b", "x").id());
        assertThat(padded.bytesRead()).isEqualTo(101);
        assertThat(aloneAgain.id()).isEqualTo(alone.id());
        assertThat(aloneAgain.bytesRead()).isEqualTo(100);
    }

    @Test
    void a_key_is_reported_by_every_scan_also_in_a_file_that_had_none() throws Exception {
        new TestTree().file("b", KEY).file("c", ".".repeat(KEY.length())).writeFolder(source);
        scan();
        Files.writeString(source.resolve("a"), "shifts the file numbers");
        assertThat(scan().summary().likelySecrets().paths()).containsExactly("b");

        Files.writeString(source.resolve("c"), KEY);
        assertThat(scan().summary().likelySecrets().paths()).containsExactly("b", "c");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_file_is_read_again_while_it_is_mapped_for_writing_and_once_afterwards() throws Exception {
        Path file = new TestTree()
                .file("weights", new byte[MIB])
                .writeFolder(source)
                .resolve("weights");
        Set<TreeId> ids = new HashSet<>();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            MemorySegment weights = channel.map(FileChannel.MapMode.READ_WRITE, 0, MIB, arena);
            for (byte step = 1; step <= 2; step++) {
                weights.fill(step);
                ids.add(scan().id());
            }
            weights.fill((byte) 3);
        }
        ids.add(scan().id());

        assertThat(ids).hasSize(3);
        assertThat(scan().bytesRead()).isZero();
    }

    /** The agent cannot see the mappings of another account or container, which the test imitates by deleting their record. */
    @Test
    @Needs(Ability.WRITEBACK_CONTROL)
    void a_write_through_an_unseen_mapping_is_noticed(@TempDir(factory = OnDisk.class) Path onDisk) throws Exception {
        source = onDisk;
        Path file = Files.write(source.resolve("weights"), new byte[MIB]);
        TreeId former;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            MemorySegment weights = channel.map(FileChannel.MapMode.READ_WRITE, 0, MIB, arena);
            weights.fill((byte) 1);
            former = scan().id();
            weights.fill((byte) 2);
        }
        Files.delete(latest.mapped());

        assertThat(scan().id()).isNotEqualTo(former);
    }

    @Test
    void a_file_that_is_recorded_as_keyless_is_searched_again_only_with_rehash() throws Exception {
        new TestTree().file("a", KEY).file("b", "text").writeFolder(source);
        scan();
        assertThat(latest.keyless()).hasBinaryContent(new byte[] {0b10});
        Files.write(latest.keyless(), new byte[] {0b11});

        assertThat(scan().summary().likelySecrets().paths()).isEmpty();
        assertThat(scan(REHASH).summary().likelySecrets().paths()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void after_random_edits_a_rescan_equals_a_full_scan(long seed) throws Exception {
        TestTree.random(seed).writeFolder(source);
        SplittableRandom random = new SplittableRandom(seed);
        scan();
        for (int round = 0; round < 6; round++) {
            List<TreeEntry.File> files = new ArrayList<>();
            try (TreeIndex index = TreeIndex.open(latest.index())) {
                index.files().forEach(files::add);
            }
            Path file = source.resolve(files.get(random.nextInt(files.size())).path());
            byte[] bytes = TestTree.randomBytes(round, random.nextInt(2 << random.nextInt(21)));
            switch (round % 4) {
                case 0 -> Files.write(file, bytes);
                case 1 -> Files.write(Path.of(file + "+"), bytes);
                case 2 -> Files.move(file, source.resolve("moved" + round));
                default -> Files.delete(source.resolve(files.getLast().path()));
            }

            assertThat(scan().id()).isEqualTo(scan(REHASH).id());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"index", "block-hashes", "identities"})
    void a_damaged_or_missing_previous_scan_is_not_trusted(String name) throws Exception {
        new TestTree().file("a", "xyz").writeFolder(source);
        ScanResult first = scan();

        Files.write(latest.folder().resolve(name), TestTree.randomBytes(1, 100));
        assertThat(scan()).isEqualTo(first);
        Files.delete(latest.folder().resolve(name));
        assertThat(scan()).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"99995, 15", "99001, 0", "500001, 20", "99000, 1020", "90000, 0", "500000, 2020"})
    void reading_waits_for_the_tick_of_the_latest_change_to_end(long changedMillis, long delayMillis) {
        TimestampGuard guard = new TimestampGuard();
        guard.note(new FileIdentity(1, 0, changedMillis * 1_000_000, 1));
        guard.note(new FileIdentity(1, 0, 1, 2));

        assertThat(guard.delay(Instant.ofEpochSecond(100))).isEqualTo(Duration.ofMillis(delayMillis));
    }

    private Segment segmentOf(String path) throws Exception {
        try (TreeIndex index = TreeIndex.open(latest.index())) {
            TreeEntry entry = index.find(path).orElseThrow();
            return StreamSupport.stream(index.segments().spliterator(), false)
                    .filter(segment -> segment.files().stream().anyMatch(entry::equals))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
