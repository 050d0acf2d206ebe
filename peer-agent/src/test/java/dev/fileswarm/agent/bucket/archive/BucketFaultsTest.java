package dev.fileswarm.agent.bucket.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.bucket.http.ParallelRequests;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.bucket.s3.ObjectStore.Storage;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Leases, the cache and cleaning under {@link SeededFaults}. */
class BucketFaultsTest extends ArchiveScenario {
    private static final List<Duration> PAUSES = List.of(
            Duration.ofSeconds(70),
            Duration.ofMinutes(14),
            Duration.ofMinutes(20),
            Duration.ofHours(25),
            Duration.ofHours(25));

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("fileswarm.test.long") ? 200 : 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_writer_is_alone_for_the_margin_after_each_check(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        SeededFaults faults = inject(seed, 15);
        Map<TestArchive, Instant> writesUntil = new HashMap<>();
        for (int step = 0; step < 200; step++) {
            clock.advance(Duration.ofSeconds(random.nextInt(40)));
            if (random.nextBoolean()) faults.deliverLate();
            TestArchive archive = random.nextBoolean() ? first : second;
            if (!succeeds(archive.bucket::requireWritable)) continue;
            writesUntil.put(archive, clock.now().plus(WriteLease.MARGIN));
            assertThat(writesUntil.values())
                    .as("step %d", step)
                    .filteredOn(clock.now()::isBefore)
                    .hasSize(1);
        }
        assertThat(writesUntil).as("both have had the lease").hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_cache_serves_only_right_bytes_and_recovers_within_its_limit(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        inject(seed, 25);
        Map<StoredObject, String> objects = new LinkedHashMap<>();
        for (int number = 10; number < 30; number++) {
            String text = "object " + number;
            StoredObject object = new StoredObject(
                    TestArchive.PREFIX.resolve(text), TestTree.idOf(text.getBytes(StandardCharsets.UTF_8)));
            objects.put(object, text);
            store.write(object.path(), random.nextInt(4) == 0 ? "corrupted" : text);
            if (random.nextInt(8) == 0) store.transition(object.path().key(), Storage.COLD, false);
        }
        List<StoredObject> reads = random.ints(80, 0, objects.size())
                .mapToObj(List.copyOf(objects.keySet())::get)
                .toList();
        Path files = folder.resolve("cache");
        try (ObjectCache cache =
                new ObjectCache(first.requests.store, files, 8 * (64 << 10), DiskRoom.withoutReserve(), clock)) {
            ParallelRequests.forEach(reads, 12, object -> {
                cache.readAhead(object);
                succeeds(() -> assertThat(read(cache, object)).isEqualTo(objects.get(object)));
            });

            first.requests.reset();
            objects.forEach((object, text) -> store.write(object.path(), text));
            clock.advance(Duration.ofSeconds(3));
            for (StoredObject object : new LinkedHashSet<>(reads.reversed()))
                assertThat(read(cache, object)).isEqualTo(objects.get(object));
            assertThat(files.toFile().list()).hasSizeLessThanOrEqualTo(8);
        }
    }

    @Test
    void the_cache_keeps_only_its_minimum_on_a_disk_without_spare_room() throws Exception {
        int minEntries = (int) (BucketSettings.MIN_CACHE_BYTES / (64 << 10));
        Path files = folder.resolve("cache");
        try (ObjectCache cache =
                new ObjectCache(store, files, BucketSettings.DEFAULT_CACHE_BYTES, new DiskRoom(0, 100), clock)) {
            for (int number = 0; number <= minEntries; number++) {
                String text = "object " + number;
                assertThat(read(cache, write(text))).isEqualTo(text);
            }
            assertThat(files.toFile().list()).hasSize(minEntries);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void cleaning_never_loses_an_archived_version_and_leaves_no_garbage(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        TestVersion stable = archived("stable");
        first.clean(stable.tag("stable", 1));
        SeededFaults faults = inject(seed, 1);
        TestVersion newestArchived = stable;
        for (int step = 0; step < 25; step++) {
            clock.advance(PAUSES.get(random.nextInt(PAUSES.size())));
            TestArchive archive = random.nextBoolean() ? first : second;
            TestVersion version = push("content " + random.nextInt(6));
            if (random.nextInt(4) == 0)
                store.transition(version.bodyKey(), random.nextBoolean() ? Storage.COLD : Storage.UNKNOWN, false);

            if (succeeds(() -> archive.archive(version)) && archive.has(version)) {
                newestArchived = version;
                assertWhole(store, version);
            }
            faults.deliverLate();
            BucketArchive.Tag tag = latest(newestArchived);
            succeeds(() -> archive.clean(tag));

            assertWhole(store.warmCopy(), stable);
            assertWhole(store.warmCopy(), newestArchived);
        }

        first.requests.reset();
        clock.advance(Duration.ofHours(1));
        archived("other");
        TestVersion last = archived("last");
        succeeds(() -> first.clean(latest(last)));
        clock.advance(Duration.ofHours(25));
        first.clean(latest(last));
        assertWhole(store, stable);
        assertThat(first.bucket.numbers()).hasSize(3);
        // Each version has an index, a body and their maps.
        assertThat(store.list(TestArchive.MODEL.resolve("objects"))).hasSize(3 * 4);
    }

    private static BucketArchive.Tag latest(TestVersion version) {
        return version.tag("latest", version.signed().number());
    }

    private SeededFaults inject(long seed, int percent) {
        SeededFaults faults = new SeededFaults(seed, percent);
        first.requests.intercept(".*", faults);
        second.requests.intercept(".*", faults);
        return faults;
    }

    private static void assertWhole(ObjectStore store, TestVersion version) throws Exception {
        ArtifactPrefix prefix = new ArtifactPrefix(store, TestArchive.MODEL);
        List<ArtifactPrefix.RecordKey> keys = prefix.records().stream()
                .filter(key -> key.number() == version.signed().number())
                .toList();
        assertThat(keys).as("the records of v%d", version.signed().number()).hasSize(1);
        for (VersionRecord.Content archived :
                prefix.read(keys.getFirst()).orElseThrow().contents())
            prefix.object(archived.scope(), prefix.readMap(archived).id(0)).download(store, (_, _) -> {});
    }

    private StoredObject write(String text) {
        StoredObject object = new StoredObject(
                TestArchive.PREFIX.resolve(text), TestTree.idOf(text.getBytes(StandardCharsets.UTF_8)));
        store.write(object.path(), text);
        return object;
    }

    private static String read(ObjectCache cache, StoredObject object)
            throws AgentException, IOException, InterruptedException {
        ByteBuffer bytes = ByteBuffer.allocate((int) object.id().sizeBytes());
        cache.read(object, bytes, 0);
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }

    private interface Step {
        void run() throws AgentException, IOException, InterruptedException;
    }

    private static boolean succeeds(Step step) throws IOException, InterruptedException {
        try {
            step.run();
            return true;
        } catch (AgentException e) {
            assertThat(e.code()).as(e.getMessage()).isNotEqualTo(ErrorCode.INTERNAL.text());
            return false;
        }
    }
}
