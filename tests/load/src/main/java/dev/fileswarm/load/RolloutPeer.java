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
    private final AtomicInteger events = new AtomicInteger();
    private final AtomicInteger keepAlives = new AtomicInteger();
    private volatile boolean hasLeft;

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

    /** Starts the heartbeats, and runs until the machine leaves. A failure fails the current round. */
    void start() {
        inBackground(this::follow);
    }

    void openStream(boolean mayNarrow) throws IOException {
        listen(mayNarrow ? Requests.narrowableEvents(player.token()) : Requests.events(player.token()));
    }

    /** Opens a stream that gets no presence events. */
    void openIdleStream() throws IOException {
        listen(Requests.get("/api/v1/events?topics=rollouts", player.token()));
    }

    private void listen(byte[] request) throws IOException {
        Connection stream = target.connect(player);
        stream.stream(request);
        inBackground(() -> {
            try (stream) {
                stream.readLines(this::hear);
            }
        });
    }

    /** Reads every page of a list, as an agent does once its stream is open. The path must have a query. */
    void readList(String path) throws IOException {
        try (Connection connection = target.connect(player)) {
            String next = null;
            do {
                String page =
                        connection.call(Requests.get(path + (next == null ? "" : "&after=" + next), player.token()));
                next = Requests.field(page, "next");
            } while (next != null);
        }
    }

    /** Deregisters, which also ends the stream. */
    void leave() throws IOException {
        hasLeft = true;
        hints.release();
        try (Connection connection = target.connect(player)) {
            connection.call(Requests.delete("/api/v1/peers/" + player.name, player.token()));
        }
    }

    /** The number of events received, without keep-alives. */
    int events() {
        return events.get();
    }

    /** The number of comments and {@code cursor} events received. An idle stream gets one every 10 seconds. */
    int keepAlives() {
        return keepAlives.get();
    }

    /** The number of {@code assignment} and {@code rollout} events received. */
    int rolloutEvents() {
        return rolloutEvents.get();
    }

    private void hear(String line) {
        if (line.startsWith(":") || line.equals("event: cursor")) keepAlives.incrementAndGet();
        else if (line.startsWith("event: ")) events.incrementAndGet();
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
                    if (hasLeft) return;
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
                if (!hasLeft) currentRound.get().fail(player.name + ": " + e.getMessage());
            }
        });
    }
}
