package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subscriber, the publisher and the tracker are killed in mid-rollout, while a reader checks that {@code current} is whole. */
@Order(2) // long, so it starts early, but after the start-up cache is recorded
@Tag("slow")
@Tag("rollouts")
class RolloutKillsTest {
    private static final List<String> NAMES = List.of("kim", "kay-1", "kay-2");
    private static final List<String> SUBSCRIBERS = NAMES.subList(1, NAMES.size());
    private static final int FILES = 50;

    /** A new version is compared at once, and a known one about once a second. */
    private static final int PASSES_PER_RECHECK = 20;

    /** The download takes about a second at the subscribers' limit, and the hook half of one. */
    private static final int ROLLOUT_MILLIS = 2_000;

    @TempDir
    Path folder;

    @Test
    void a_kill_of_any_part_at_any_moment_loses_nothing() throws Exception {
        rounds(TestSize.of(6, 30));
    }

    private void rounds(int count) throws Exception {
        try (Network network = Network.startWithTrackerProcess(folder)) {
            for (String name : SUBSCRIBERS) {
                Files.writeString(network.folder(name).resolve("config.toml"), settings(name, count));
            }
            List<Running> peers = new ArrayList<>(network.peerProcesses(NAMES.toArray(String[]::new)));
            Fileswarm kim = network.home("kim");
            AtomicBoolean isOver = new AtomicBoolean();
            FutureTask<Set<Path>> reader = new FutureTask<>(() -> readUntil(isOver));
            Thread.ofPlatform().start(reader);
            try {
                Random random = new Random(count);
                for (int version = 1; version <= count; version++) {
                    // The subscriber that is killed last has a version to lose.
                    int victim = version % 3;
                    kim.run("push", source(network, version).toString(), "app", "--together")
                            .expect(0);
                    LockSupport.parkNanos(
                            Duration.ofMillis(random.nextInt(ROLLOUT_MILLIS)).toNanos());
                    // Only what may be killed again has to return as a process.
                    boolean isLastKill = version + 3 > count;
                    if (victim == 2) restartTracker(network, isLastKill);
                    else restart(network, peers, victim == 1 ? 0 : 1 + random.nextInt(SUBSCRIBERS.size()), isLastKill);

                    awaitLive(network, version);
                }
            } finally {
                isOver.set(true);
            }
            assertThat(reader.get())
                    .as("the versions that the reader has checked")
                    .hasSize(count * SUBSCRIBERS.size());
        }
    }

    /** Every version is kept, since a reader cannot hold on to one that retention deletes. */
    private String settings(String name, int versions) {
        return """
                limit-down = "1MB/s"

                [[subscription]]
                artifact = "kim/app"
                into = "%s"
                keep = %d
                on-update = "sleep 0.5; echo $FILESWARM_VERSION >loaded"
                """.formatted(into(name), versions);
    }

    private Path into(String name) {
        return folder.resolve("machines").resolve(name);
    }

    private static void restartTracker(Network network, boolean isLastKill) {
        network.tracker().kill();
        if (isLastKill) network.startTrackerAgainInProcess();
        else network.startTrackerAgain();
    }

    private static void restart(Network network, List<Running> peers, int victim, boolean isLastKill) {
        peers.get(victim).kill();
        String name = NAMES.get(victim);
        peers.set(victim, isLastKill ? network.peer(name) : network.peerProcess(name));
    }

    private void awaitLive(Network network, int version) {
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(() -> {
            for (String name : SUBSCRIBERS)
                assertThat(into(name).resolve("loaded")).hasContent("v" + version);
        });
        network.home("kim").run("rollout", "status", "app", "--watch").expect(0);
    }

    /** The versions share one file, and differ in all others. */
    private Path source(Network network, int version) throws IOException {
        for (int file = 0; file < FILES; file++) network.file("v" + version + "/files/" + file, 20_000, file);
        return Files.copy(network.file("shared", 100_000, 0), folder.resolve("files/v" + version + "/shared"))
                .getParent();
    }

    /** Compares each subscriber's current version with its source over and over, and returns the folders that it has seen. */
    private Set<Path> readUntil(AtomicBoolean isOver) throws IOException {
        Set<Path> seen = new HashSet<>();
        Set<String> started = new HashSet<>();
        boolean isLastPass = false;
        for (int pass = 0; !isLastPass; pass++) {
            isLastPass = isOver.get();
            for (String name : SUBSCRIBERS) {
                Path current = into(name).resolve("current");
                if (Files.exists(current, LinkOption.NOFOLLOW_LINKS)) started.add(name);
                if (!started.contains(name)) continue;
                Path version = current.toRealPath();
                if (seen.add(version) || isLastPass || pass % PASSES_PER_RECHECK == 0)
                    KillPayload.assertSame(folder.resolve("files").resolve(version.getFileName()), version, name);
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        return seen;
    }
}
