package dev.fileswarm.load;

import java.io.IOException;
import java.io.PrintStream;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/**
 * Rolls versions out to many subscribers and prints how long the trackers take. It fails if a subscriber misses a version,
 * or if a peer without a subscription gets a rollout's event.
 */
@NullMarked
final class RolloutScenario {
    private static final int CLIENTS = 32;
    private static final int SUBSCRIBERS_PER_BYSTANDER = 10;
    private static final Duration POLL_EVERY = Duration.ofMillis(250);
    private static final Duration ROUND_TIMEOUT = Duration.ofMinutes(2);
    private static final Map<String, String> GATED = Map.of("together", "true", "canary", "5%");
    private static final String ROW = "%-7s  %-16s  %9s  %9s  %11s  %8s  %11s  %11s%n";

    private final Target target;
    private final int subscriberCount;
    private final int rounds;
    private final PrintStream out;
    private final Cast cast = new Cast(0, 1, "r" + Long.toString(System.currentTimeMillis(), 36) + "-");
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Player publisher = cast.growTo(1).getFirst();
    private volatile RolloutRound round = new RolloutRound(publisher.name, 0, Map.of(), failures);

    RolloutScenario(Target target, int subscriberCount, int rounds, PrintStream out) {
        this.target = target;
        this.subscriberCount = subscriberCount;
        this.rounds = rounds;
        this.out = out;
    }

    void run() throws IOException, InterruptedException, GeneralSecurityException {
        int bystanderCount = Math.ceilDiv(subscriberCount, SUBSCRIBERS_PER_BYSTANDER);
        join(List.of(publisher));
        List<RolloutPeer> peers = join(cast.growTo(1 + subscriberCount + bystanderCount));
        List<RolloutPeer> bystanders = peers.subList(subscriberCount, peers.size());
        forEach(peers.subList(0, subscriberCount), peer -> peer.subscribe(publisher.name));
        // Streams open last: otherwise each would get a presence event for every later peer.
        forEach(peers, RolloutPeer::openStream);

        out.printf(
                "%d subscribers and %d other peers with event streams at %d trackers; times in ms%n",
                subscriberCount, bystanderCount, target.trackers().size());
        out.printf(
                ROW,
                "version",
                "strategy",
                "event p50",
                "event max",
                "assignments",
                "complete",
                "status busy",
                "status idle");
        try (Connection connection = target.connect(publisher)) {
            for (int number = 1; number <= rounds; number++) rollOut(number, number % 3 == 0, connection);
        }

        int stray = bystanders.stream().mapToInt(RolloutPeer::rolloutEvents).sum();
        out.printf("rollout events at peers without a subscription: %d%n", stray);
        if (stray > 0) throw new IllegalStateException("peers without a subscription got events");
    }

    /** Starts each peer as soon as it has registered, so that no lease expires while the others register. */
    private List<RolloutPeer> join(List<Player> players) throws InterruptedException {
        Queue<RolloutPeer> joined = new ConcurrentLinkedQueue<>();
        forEach(players, player -> {
            try (Connection connection = target.connect(player)) {
                Arrival.enroll(player, connection);
            }
            RolloutPeer peer = new RolloutPeer(player, target, () -> round);
            peer.start();
            joined.add(peer);
        });
        return List.copyOf(joined);
    }

    private interface Step<T> {
        void run(T item) throws IOException, GeneralSecurityException;
    }

    private <T> void forEach(List<T> items, Step<T> step) throws InterruptedException {
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        Workers.run(CLIENTS, ignored -> {
            try {
                for (T item = waiting.poll(); item != null; item = waiting.poll()) step.run(item);
            } catch (IOException | GeneralSecurityException e) {
                failures.add(e.toString());
            }
        });
        requireNoFailure();
    }

    private void rollOut(int number, boolean gated, Connection connection)
            throws IOException, InterruptedException, GeneralSecurityException {
        round = new RolloutRound(publisher.name, number, gated ? GATED : Map.of(), failures);
        round.publish(publisher, connection);
        Latencies busy = new Latencies();
        while (readStatus(connection, busy) < subscriberCount) {
            requireNoFailure();
            if (round.elapsed().compareTo(ROUND_TIMEOUT) > 0) {
                throw new IllegalStateException("v" + number + " was not live everywhere within " + ROUND_TIMEOUT);
            }
            Thread.sleep(POLL_EVERY);
        }
        long completeMillis = round.elapsed().toMillis();
        Latencies idle = new Latencies();
        readStatus(connection, idle);
        out.printf(
                ROW,
                "v" + number,
                gated ? "together, canary" : "none",
                Math.round(round.eventTimes().millisAt(0.5)),
                Math.round(round.eventTimes().millisAt(1)),
                Math.round(round.assignmentTimes().millisAt(1)),
                completeMillis,
                Math.round(busy.millisAt(1)),
                Math.round(idle.millisAt(1)));
    }

    /** Reads the rollout and all its subscribers, as {@code rollout status} does. Returns how many are live. */
    private int readStatus(Connection connection, Latencies times) throws IOException {
        String path = "/api/v1/rollouts/" + publisher.name + "/" + RolloutRound.ARTIFACT + "/latest";
        long start = System.nanoTime();
        connection.call(Requests.get(path, publisher.token()));
        int live = 0;
        String next = null;
        do {
            String page = connection.call(Requests.get(
                    path + "/subscribers?limit=1000" + (next == null ? "" : "&after=" + next), publisher.token()));
            live += page.split("\"state\":\"live\"", -1).length - 1;
            next = Requests.field(page, "next");
        } while (next != null);
        times.add(System.nanoTime() - start);
        return live;
    }

    private void requireNoFailure() {
        if (!failures.isEmpty())
            throw new IllegalStateException(failures.size() + " peers failed; the first: " + failures.peek());
    }
}
