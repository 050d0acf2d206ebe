package dev.fileswarm.load;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A peer with an event stream that follows assignments as an agent does: it reads them, reports, announces the version and
 * switches when it may. It downloads nothing, so the tracker gets all of a rollout's requests at once.
 */
@NullMarked
final class RolloutPeer {
    private static final Duration HEARTBEAT_EVERY = Duration.ofSeconds(10);

    private final Player player;
    private final Target target;
    private final Supplier<RolloutRound> currentRound;
    private final Semaphore hints = new Semaphore(0);
    private final AtomicInteger rolloutEvents = new AtomicInteger();

    // Confined to the thread that makes the requests.
    private long stagedVersion;
    private long liveVersion;

    // Confined to the thread that reads the stream.
    private long heardVersion;

    RolloutPeer(Player player, Target target, Supplier<RolloutRound> currentRound) {
        this.player = player;
        this.target = target;
        this.currentRound = currentRound;
    }

    void subscribe(String owner) throws IOException {
        String items = "{\"items\":[{\"owner\":\"%s\",\"name\":\"%s\",\"tag\":\"latest\"}]}"
                .formatted(owner, RolloutRound.ARTIFACT);
        try (Connection connection = target.connect(player)) {
            connection.call(Requests.put("/api/v1/subscriptions", player.token(), items));
        }
    }

    /** Starts the heartbeats, and runs until the process ends. A failure fails the current round. */
    void start() {
        inBackground(this::follow);
    }

    void openStream() throws IOException {
        Connection stream = target.connect(player);
        stream.stream(Requests.events(player.token()));
        inBackground(() -> stream.readLines(this::hear));
    }

    /** The number of {@code assignment} and {@code rollout} events received. */
    int rolloutEvents() {
        return rolloutEvents.get();
    }

    private void hear(String line) {
        if (line.equals("event: assignment") || line.equals("event: rollout")) rolloutEvents.incrementAndGet();
        if (!line.startsWith("data: {\"move\":")) return;
        RolloutRound round = currentRound.get();
        if (heardVersion != round.number() && round.isIn(line)) {
            heardVersion = round.number();
            round.heard();
        }
        hints.release();
    }

    private void follow() throws IOException, InterruptedException {
        try (Connection connection = target.connect(player)) {
            long heartbeatDue = System.nanoTime() + ThreadLocalRandom.current().nextLong(HEARTBEAT_EVERY.toNanos());
            while (true) {
                if (hints.tryAcquire(heartbeatDue - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    hints.drainPermits();
                    converge(connection, currentRound.get());
                } else {
                    connection.call(Requests.post("/api/v1/peers/" + player.name + "/heartbeat", player.token(), "{}"));
                    heartbeatDue = System.nanoTime() + HEARTBEAT_EVERY.toNanos();
                }
            }
        }
    }

    private void converge(Connection connection, RolloutRound round) throws IOException {
        String assignments = connection.call(Requests.get("/api/v1/assignments", player.token()));
        if (!round.isIn(assignments)) return;
        if (stagedVersion != round.number()) {
            round.assignmentRead();
            report(connection, round, "downloading");
            connection.call(Requests.post(
                    "/api/v1/announcements", player.token(), player.completion(round.index(), round.body())));
            report(connection, round, "staged");
            stagedVersion = round.number();
        }
        if (liveVersion != round.number() && assignments.contains("\"maySwitch\":true")) {
            report(connection, round, "live");
            liveVersion = round.number();
        }
    }

    private void report(Connection connection, RolloutRound round, String state) throws IOException {
        String items = """
                {"items":[{"owner":"%s","name":"%s","tag":"latest","counter":%d,"attempt":0,"state":"%s"}]}""".formatted(round.owner(), RolloutRound.ARTIFACT, round.number(), state);
        connection.call(Requests.post("/api/v1/subscriber-reports", player.token(), items));
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private void inBackground(Task task) {
        Thread.startVirtualThread(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                currentRound.get().fail(player.name + ": " + e.getMessage());
            }
        });
    }
}
