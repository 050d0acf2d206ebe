package dev.fileswarm.load;

import java.io.IOException;
import java.io.PrintStream;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Measures what one subscriber costs the tracker, from joining until it is live, in fleets of several sizes. */
@NullMarked
final class GrowthScenario {
    /** A tracker's first 100 streams get all presence. That fixed cost would inflate a small fleet's figures, and flatter the ratio. */
    private static final int RESIDENTS = 100;

    private static final Map<String, String> BATCHES = Map.of("batch", "10%", "canary", "10%");
    /** As {@code push --wait} polls. */
    private static final Duration POLL_INTERVAL_PER_SUBSCRIBER = Duration.ofMillis(2);

    private static final String HEADER =
            "subscribers  join s  rollout s  |  each: events  keep-alives  join ms  rollout ms  total ms";

    private final Target target;
    private final ProcessTimes times = new ProcessTimes();
    private final PrintStream out;

    GrowthScenario(Target target, long trackerPid, PrintStream out) {
        this.target = target;
        this.out = out;
        times.watch("tracker", List.of(trackerPid));
    }

    /** Plays one fleet after the other. Each is given by its size. */
    void run(List<String> fleets) throws IOException, InterruptedException, GeneralSecurityException {
        new Fleet(target).join(RESIDENTS, RolloutPeer::openIdleStream);
        out.println(HEADER);
        List<RolloutPeer> previous = List.of();
        for (String size : fleets) {
            Fleet fleet = new Fleet(target);
            fleet.forEach(previous, RolloutPeer::leave);
            previous = measure(fleet, Integer.parseInt(size));
        }
        out.println("load average: " + ProcessTimes.loadAverage());
    }

    private List<RolloutPeer> measure(Fleet fleet, int size)
            throws IOException, InterruptedException, GeneralSecurityException {
        Player publisher = fleet.joinPublisher();
        Sample start = sample();
        List<RolloutPeer> peers = fleet.join(size, peer -> {
            peer.openStream(/* mayNarrow= */ true);
            peer.readList("/api/v1/offers?limit=1000");
            peer.subscribe(publisher.name);
        });
        Sample joined = sample();
        try (Connection connection = target.connect(publisher)) {
            fleet.publish(BATCHES, connection);
            fleet.awaitLive(size, POLL_INTERVAL_PER_SUBSCRIBER.multipliedBy(size), connection);
        }
        Sample live = sample();
        out.printf(
                "%11d  %6.1f  %9.1f  |  %12.1f  %11.1f  %7.2f  %10.2f  %8.2f%n",
                size,
                joined.wallSeconds() - start.wallSeconds(),
                live.wallSeconds() - joined.wallSeconds(),
                peers.stream().mapToInt(RolloutPeer::events).average().orElse(0),
                peers.stream().mapToInt(RolloutPeer::keepAlives).average().orElse(0),
                (joined.processorMillis() - start.processorMillis()) / size,
                (live.processorMillis() - joined.processorMillis()) / size,
                (live.processorMillis() - start.processorMillis()) / size);
        return peers;
    }

    private record Sample(double wallSeconds, double processorMillis) {}

    /** Leaves out the JIT compilers, whose work does not depend on the fleet. */
    private Sample sample() {
        double seconds =
                times.now().values().stream().mapToDouble(Double::doubleValue).sum() - times.compiling();
        return new Sample(System.nanoTime() / 1e9, seconds * 1_000);
    }
}
