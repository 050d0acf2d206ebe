package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.wire.LaneControl;
import dev.fileswarm.agent.peer.wire.LaneControl.Step;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.WireException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, serves and ends the TCP lanes of one link. The side that wants answers proposes a lane, and the side that dialled the link
 * dials it. A lane is pending until its connection has joined, and then runs until either side ends it.
 *
 * <p>Callers hold the connection's lock. Dialling and joining run on their own threads.
 */
@NullMarked
final class TcpLanes {
    private static final Logger log = LoggerFactory.getLogger(TcpLanes.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Also ends a proposal that gets no answer. */
    static final Duration JOIN_TIMEOUT = Duration.ofSeconds(8);

    /** An outbound lane ends after this time without a request, or without progress in sending. */
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /** The way that answers travel on a lane. */
    enum Direction {
        INBOUND,
        OUTBOUND
    }

    private static final class TcpLane {
        final Direction direction;
        long usedNanos;
        boolean isDialled;

        @Nullable
        RunningLane<Link> running;

        TcpLane(Direction direction, long nowNanos) {
            this.direction = direction;
            this.usedNanos = nowNanos;
        }

        boolean hasTimedOut(long nowNanos) {
            if (running == null) return nowNanos - usedNanos >= JOIN_TIMEOUT.toNanos();
            return direction == Direction.OUTBOUND
                    && (nowNanos - usedNanos >= IDLE_TIMEOUT.toNanos() || running.isStalled(nowNanos, IDLE_TIMEOUT));
        }
    }

    private final Link link;
    private final LaneBudget budget;
    private final ReentrantLock lock;
    private final LaneHost host;
    private final Map<Route, TcpLane> lanes = new LinkedHashMap<>();

    /** Connections that have not named their lane yet, oldest first. They never outnumber the pending lanes. */
    private final Deque<Link> joining = new ArrayDeque<>();

    private boolean isClosed;

    TcpLanes(Link link, LaneBudget budget, ReentrantLock lock, LaneHost host) {
        this.link = link;
        this.budget = budget;
        this.lock = lock;
        this.host = host;
    }

    /** The pending and running lanes, oldest first. */
    List<Route> all(Direction direction) {
        return matching(lane -> lane.direction == direction);
    }

    List<Route> running(Direction direction) {
        return matching(lane -> lane.direction == direction && lane.running != null);
    }

    /** Proposes one more inbound lane, if the budget allows it. */
    void propose() {
        Route route = Route.tcpLane(RANDOM.nextLong(Route.FIRST_TCP_LANE, Long.MAX_VALUE));
        if (add(route, Direction.INBOUND, LaneControl.MAX_LANES)) host.send(new LaneControl(Step.OPEN, route));
    }

    /** Takes a step that the other side has sent on the link. */
    void received(LaneControl control) throws WireException {
        switch (control.step()) {
            case OPEN -> answerProposal(control.lane());
            case ACCEPT -> dialOnce(control.lane());
            case JOIN -> throw new WireException("TCP_LANE: step: expected open, accept or end on a link, came join");
            case END -> remove(control.lane(), "the peer ended it");
        }
    }

    /** Takes over a connection that the link's peer has dialled. */
    void accept(Link socket) {
        if (link.isDialled()) socket.close();
        else awaitJoin(socket);
    }

    /** Queues an answer on a lane. Returns false if there is no such lane, or no upload slot. */
    boolean serve(Route route, ServeJob job) {
        TcpLane lane = lanes.get(route);
        if (lane == null || lane.running == null || lane.direction != Direction.OUTBOUND) return false;
        lane.usedNanos = host.nowNanos();
        return lane.running.serve(job);
    }

    void dropJob(int request) {
        for (TcpLane lane : lanes.values()) {
            if (lane.running != null) lane.running.dropJob(request);
        }
    }

    /** Ends a lane, and says so on the link, because the lane's own connection may no longer carry anything. */
    void end(Route route, String why) {
        if (remove(route, why)) host.send(new LaneControl(Step.END, route));
    }

    void tick(long nowNanos) {
        if (lanes.isEmpty()) return;
        matching(lane -> lane.hasTimedOut(nowNanos)).forEach(route -> end(route, "it timed out"));
        all(Direction.OUTBOUND).stream().skip(fairShare()).forEach(route -> end(route, "other peers need their share"));
    }

    void close() {
        isClosed = true;
        List.copyOf(lanes.keySet()).forEach(route -> remove(route, "its link ended"));
    }

    private void answerProposal(Route route) throws WireException {
        if (lanes.containsKey(route))
            throw new WireException("TCP_LANE: lane: expected an id that is not in use, came " + route.id());
        if (!add(route, Direction.OUTBOUND, fairShare())) host.send(new LaneControl(Step.END, route));
        else if (link.isDialled()) dialOnce(route);
        else host.send(new LaneControl(Step.ACCEPT, route));
    }

    private int fairShare() {
        return budget.fairShare(link.isUploadLimited());
    }

    private boolean add(Route route, Direction direction, int maxLanes) {
        if (isClosed || all(direction).size() >= maxLanes || !budget.tryAcquire(direction, link.remoteKey()))
            return false;
        lanes.put(route, new TcpLane(direction, host.nowNanos()));
        return true;
    }

    private boolean remove(Route route, String why) {
        TcpLane lane = lanes.remove(route);
        if (lane == null) return false;
        log.debug("A TCP lane with {} ends: {}", link.remoteAddress(), why);
        budget.release(lane.direction);
        if (lane.running == null) {
            closeSurplusConnections();
        } else {
            lane.running.close();
            lane.running.lane().close();
            if (lane.direction == Direction.INBOUND) host.lost(route);
        }
        return true;
    }

    private void dialOnce(Route route) {
        TcpLane lane = lanes.get(route);
        if (lane == null || lane.isDialled || !link.isDialled()) return;
        lane.isDialled = true;
        Thread.ofVirtual().name("fileswarm-lane-dial").start(() -> dial(route, lane.direction));
    }

    private void dial(Route route, Direction direction) {
        Link socket = null;
        try {
            socket = link.dialLane();
            introduce(socket, route, direction);
        } catch (IOException e) {
            if (socket != null) socket.close();
            locked(() -> end(route, e.toString()));
        }
    }

    private void introduce(Link socket, Route route, Direction direction) throws IOException {
        if (!socket.remoteKey().equals(link.remoteKey())) throw new IOException("another key answered");
        if (direction == Direction.OUTBOUND) {
            locked(() -> start(route, socket));
        } else {
            socket.send(new LaneControl(Step.JOIN, route));
            socket.flush();
            locked(() -> awaitJoin(socket));
        }
    }

    private void awaitJoin(Link socket) {
        joining.add(socket);
        closeSurplusConnections();
        Thread.ofVirtual().name("fileswarm-lane-join").start(() -> {
            Optional<Route> named = readJoin(socket);
            locked(() -> {
                if (joining.remove(socket)) named.ifPresentOrElse(route -> start(route, socket), socket::close);
            });
        });
    }

    private static Optional<Route> readJoin(Link socket) {
        try {
            if (socket.receive() instanceof LaneControl(Step step, Route route) && step == Step.JOIN)
                return Optional.of(route);
        } catch (IOException | WireException e) {
            log.debug("A TCP lane with {} did not join: {}", socket.remoteAddress(), e.toString());
        }
        return Optional.empty();
    }

    private void start(Route route, Link socket) {
        TcpLane lane = lanes.get(route);
        if (lane == null || lane.running != null) {
            socket.close();
            return;
        }
        lane.usedNanos = host.nowNanos();
        lane.running = host.start(socket, route);
        // The peer waits for this frame, so that no request overtakes its lane.
        if (lane.direction == Direction.OUTBOUND) lane.running.send(new LaneControl(Step.JOIN, route));
        closeSurplusConnections();
        log.debug("A TCP lane with {} is open", link.remoteAddress());
    }

    private void closeSurplusConnections() {
        int pending = matching(lane -> lane.running == null).size();
        while (joining.size() > pending) joining.remove().close();
    }

    private List<Route> matching(Predicate<TcpLane> condition) {
        if (lanes.isEmpty()) return List.of();
        List<Route> routes = new ArrayList<>();
        lanes.forEach((route, lane) -> {
            if (condition.test(lane)) routes.add(route);
        });
        return Collections.unmodifiableList(routes);
    }

    private void locked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }
}
