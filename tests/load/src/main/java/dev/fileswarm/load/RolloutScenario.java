package dev.fileswarm.load;

import java.io.IOException;
import java.io.PrintStream;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Rolls versions out to many subscribers and prints how long the trackers take. It fails if a subscriber misses a version,
 * or if a peer without a subscription gets a rollout's event.
 */
@NullMarked
final class RolloutScenario {

    private static final int SUBSCRIBERS_PER_BYSTANDER = 10;
    private static final Duration POLL_EVERY = Duration.ofMillis(250);

    private static final Map<String, String> GATED = Map.of("together", "true", "canary", "5%");
    private static final String ROW = "%-7s  %-16s  %9s  %9s  %11s  %8s  %11s  %11s%n";

    private final Target target;
    private final int subscriberCount;
    private final int rounds;
    private final PrintStream out;
    private final Fleet fleet;

    RolloutScenario(Target target, int subscriberCount, int rounds, PrintStream out) {
        this.target = target;
        this.subscriberCount = subscriberCount;
        this.rounds = rounds;
        this.out = out;
        this.fleet = new Fleet(target);
    }

    void run() throws IOException, InterruptedException, GeneralSecurityException {
        int bystanderCount = Math.ceilDiv(subscriberCount, SUBSCRIBERS_PER_BYSTANDER);
        Player publisher = fleet.joinPublisher();
        List<RolloutPeer> peers = fleet.join(subscriberCount + bystanderCount, _ -> {});
        List<RolloutPeer> bystanders = peers.subList(subscriberCount, peers.size());
        fleet.forEach(peers.subList(0, subscriberCount), peer -> peer.subscribe(publisher.name));
        // Streams open last: otherwise each would get a presence event for every later peer.
        fleet.forEach(peers, peer -> peer.openStream(/* mayNarrow= */ false));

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

    private void rollOut(int number, boolean gated, Connection connection)
            throws IOException, InterruptedException, GeneralSecurityException {
        RolloutRound round = fleet.publish(gated ? GATED : Map.of(), connection);
        Latencies busy = fleet.awaitLive(subscriberCount, POLL_EVERY, connection);
        long completeMillis = round.elapsed().toMillis();
        Latencies idle = new Latencies();
        fleet.readStatus(connection, idle);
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
}
