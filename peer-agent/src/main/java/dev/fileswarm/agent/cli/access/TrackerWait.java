package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.fleet.metrics.MetricsServer;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.TrackerProbe;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Lets a new agent start before its tracker. An agent that knows its cluster needs no tracker to start. */
@NullMarked
public final class TrackerWait {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));

    private TrackerWait() {}

    /** Waits for one of the home's trackers. */
    public static void await(Invocation invocation) throws AgentException, InterruptedException {
        await(invocation, probe -> invocation.trackers().withPorts(probe).addresses());
    }

    /** Waits until a tracker answers or refuses, and reports each new reason. The caller's own request reports a refusal. */
    public static void await(Invocation invocation, Function<TrackerProbe, List<TrackerAddress>> addresses)
            throws AgentException, InterruptedException {
        TrackerProbe probe = new TrackerProbe(Trackers.proxy(invocation));
        if (probe.outage(addresses.apply(probe)).isEmpty()) return;
        Optional<InetSocketAddress> metrics = MetricsAddress.configured(invocation.config());
        try (MetricsServer server = metrics.isPresent() ? MetricsServer.startWithoutAgent(metrics.get()) : null) {
            if (server != null) invocation.output().note("the metrics will be at " + server.url());
            poll(invocation, probe, addresses);
        }
    }

    private static void poll(
            Invocation invocation, TrackerProbe probe, Function<TrackerProbe, List<TrackerAddress>> addresses)
            throws InterruptedException {
        Set<String> reported = new HashSet<>();
        for (int retries = 0; ; retries++) {
            List<TrackerAddress> asked = addresses.apply(probe);
            Optional<String> outage = probe.outage(asked);
            if (outage.isEmpty()) return;
            Advice note = Advice.of("waiting for the tracker: " + outage.get());
            if (asked.equals(List.of(TrackerAddress.DEFAULT)))
                note = note.and("; for another tracker, stop this command and run: ")
                        .command("join 'LINK'");
            if (reported.add(outage.get())) invocation.output().warn(note);
            Thread.sleep(BACKOFF.delay(retries));
        }
    }
}
