package dev.fileswarm.load;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/** A publisher and the simulated machines that follow its rollouts. */
@NullMarked
final class Fleet {
    private static final int CLIENTS = 32;
    private static final Duration ROUND_TIMEOUT = Duration.ofMinutes(3);

    private final Target target;
    private final Cast cast = new Cast(0, 1, "r" + Long.toString(System.currentTimeMillis(), 36) + "-");
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Player publisher = cast.growTo(1).getFirst();
    private volatile RolloutRound round = new RolloutRound(publisher.name, 0, Map.of(), failures);

    Fleet(Target target) {
        this.target = target;
    }

    Player joinPublisher() throws IOException, GeneralSecurityException {
        enroll(publisher);
        return publisher;
    }

    /** Registers more machines, and takes each through a step as soon as it has joined. */
    List<RolloutPeer> join(int count, Step<RolloutPeer> then) throws InterruptedException {
        Queue<RolloutPeer> joined = new ConcurrentLinkedQueue<>();
        forEach(cast.growTo(cast.peers() + count), player -> {
            RolloutPeer peer = enroll(player);
            then.run(peer);
            joined.add(peer);
        });
        return List.copyOf(joined);
    }

    /** Starts the heartbeats at once, so that no lease expires while the others register. */
    private RolloutPeer enroll(Player player) throws IOException, GeneralSecurityException {
        try (Connection connection = target.connect(player)) {
            Arrival.enroll(player, connection);
        }
        RolloutPeer peer = new RolloutPeer(player, target, () -> round);
        peer.start();
        return peer;
    }

    interface Step<T> {
        void run(T item) throws IOException, GeneralSecurityException;
    }

    <T> void forEach(List<T> items, Step<T> step) throws InterruptedException {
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

    /** Publishes the next version. */
    RolloutRound publish(Map<String, String> strategy, Connection connection)
            throws IOException, GeneralSecurityException {
        RolloutRound next = new RolloutRound(publisher.name, round.number() + 1, strategy, failures);
        round = next;
        next.publish(publisher, connection);
        return next;
    }

    /** Polls the rollout until so many subscribers are live. Returns how long the polls took. */
    Latencies awaitLive(int count, Duration interval, Connection connection) throws IOException, InterruptedException {
        Latencies polls = new Latencies();
        while (readStatus(connection, polls) < count) {
            requireNoFailure();
            if (round.elapsed().compareTo(ROUND_TIMEOUT) > 0) {
                throw new IllegalStateException(
                        "v" + round.number() + " was not live everywhere within " + ROUND_TIMEOUT);
            }
            Thread.sleep(interval);
        }
        return polls;
    }

    /** Reads the rollout and all its subscribers, as {@code rollout status} does. Returns how many are live. */
    int readStatus(Connection connection, Latencies times) throws IOException {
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
