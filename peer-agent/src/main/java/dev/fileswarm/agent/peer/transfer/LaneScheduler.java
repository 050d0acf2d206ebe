package dev.fileswarm.agent.peer.transfer;

import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.INBOUND;

import dev.fileswarm.agent.peer.session.Session;
import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Spreads a link's requests over the link and its inbound TCP lanes. It keeps as many lanes as {@link LaneTuner} wants, and ends those
 * that stall. Guarded by the connection's lock.
 */
@NullMarked
final class LaneScheduler {
    /** A smaller content has arrived before lanes pay off. */
    static final long MIN_CONTENT_BYTES = 256 << 20;

    /** Three times the request window, and well before a download gives up on the whole peer. Round trips are added. */
    static final Duration STALL_TIMEOUT = Duration.ofMillis(1_500);

    private static final int STALL_ROUND_TRIPS = 10;

    /** After this time without blocks, the transfer is over. */
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);

    /** The requests that were open on a lane at some time. */
    private record Checkpoint(Set<Request> open, long nanos) {}

    private final TcpLanes lanes;
    private final Session session;
    private final Link link;
    private final Map<Route, Checkpoint> checkpoints = new HashMap<>();

    private @Nullable LaneTuner tuner; // null between transfers

    /** Lanes beyond this number get no more requests, and end when they have answered the others. */
    private int wantedLanes;

    private long rttNanos;
    private long activeNanos;

    LaneScheduler(TcpLanes lanes, Session session, Link link, long nowNanos) {
        this.lanes = lanes;
        this.session = session;
        this.link = link;
        this.activeNanos = nowNanos;
    }

    int laneCount() {
        return lanes.running(INBOUND).size();
    }

    /** Whether lanes are on trial, so that the rate over TCP is not known yet. */
    boolean isInTrial() {
        return tuner != null && tuner.isInTrial() && laneCount() > 0;
    }

    /** Chooses the route with the shortest backlog, which gives each a share that matches its rate. */
    Route nextRoute() {
        if (wantedLanes == 0) return Route.LINK;
        Map<Route, Integer> backlog = session.backlog();
        return Stream.concat(lanes.running(INBOUND).stream().limit(wantedLanes), Stream.of(Route.LINK))
                .min(Comparator.comparingInt(route -> backlog.getOrDefault(route, 0)))
                .orElseThrow();
    }

    /** Counts blocks that came over TCP. All links together have now received {@code totalBytes}. */
    void received(ContentId content, int bytes, long totalBytes, long nowNanos) {
        if (tuner == null) {
            if (content.sizeBytes() < MIN_CONTENT_BYTES) return;
            tuner = new LaneTuner(nowNanos);
        }
        activeNanos = nowNanos;
        int count = lanes.all(INBOUND).size();
        if (count < wantedLanes) {
            wantedLanes = count;
            tuner.laneLost(nowNanos);
        }
        if (count > wantedLanes || count > laneCount()) {
            tuner.postpone(rttNanos, nowNanos);
            endDrainedLanes();
            return;
        }
        int better = tuner.received(bytes, totalBytes, count, nowNanos);
        if (better == count) return;
        resize(better);
        tuner.postpone(rttNanos, nowNanos);
    }

    void resize(int count) {
        if (wantedLanes == 0) rttNanos = link.leastRttNanos().orElse(0);
        wantedLanes = count;
        for (int present = lanes.all(INBOUND).size(); present < count; present++) lanes.propose();
        endDrainedLanes();
    }

    void tick(long nowNanos) {
        if (nowNanos - activeNanos >= IDLE_TIMEOUT.toNanos()) {
            tuner = null;
            wantedLanes = 0;
        }
        endDrainedLanes();
        List<Route> running = lanes.running(INBOUND);
        checkpoints.keySet().retainAll(running);
        running.forEach(lane -> endIfStalled(lane, nowNanos));
    }

    private void endDrainedLanes() {
        lanes.all(INBOUND).stream()
                .skip(wantedLanes)
                .filter(lane -> session.requestsOn(lane).isEmpty())
                .forEach(lane -> lanes.end(lane, "it is not needed"));
    }

    /** Judges by the age of requests, which finds a lane that trickles as well as a silent one. */
    private void endIfStalled(Route lane, long nowNanos) {
        List<Request> open = session.requestsOn(lane);
        Checkpoint last = checkpoints.get(lane);
        if (last == null || Collections.disjoint(last.open(), open)) {
            checkpoints.put(lane, new Checkpoint(Set.copyOf(open), nowNanos));
        } else if (nowNanos - last.nanos() >= STALL_TIMEOUT.toNanos() + STALL_ROUND_TRIPS * rttNanos) {
            lanes.end(lane, "it stalled");
        }
    }
}
