package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.fleet.serving.state.StartHistory;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.rollout.SimulatedHost.Behavior;
import dev.fileswarm.tracker.rollout.SimulatedHost.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * One machine whose agent, supervisor and host restart between any two actions, while it gets versions whose servers hang, crash,
 * answer nonsense, start slowly or ignore SIGTERM.
 */
final class RestartedMachine {
    enum Command {
        SUBSCRIBE,
        ATTACH
    }

    static final String ENDS_WELL = "a machine ends on a version that answers";

    private static final int ROUNDS = 6;
    private static final int TICKS_PER_SECOND = 6;
    private static final int MAX_RECOVERY_SECONDS = 600;

    /** Puts a fault in: after each restart, the supervisor believes that no server has ever answered. */
    boolean forgetsAnswers;

    private final SplittableRandom random;
    private final SimulatedTracker tracker;
    private final SimulatedHost host;
    private final SimulatedAgent agent;
    private final Map<Long, Behavior> behaviors = new HashMap<>();
    private long good;

    RestartedMachine(int seed, Command command) {
        random = new SplittableRandom(seed);
        tracker = new SimulatedTracker(seed);
        host = new SimulatedHost(tracker, behaviors::get);
        host.reusesAddress = random.nextInt(5) > 0;
        agent = new SimulatedAgent(
                "m",
                tracker,
                host,
                SimulatedSupervisor.options(random.nextInt(3) == 0, random.nextBoolean(), random.nextInt(3)),
                command == Command.ATTACH);
    }

    /** Returns the phases and steps that the run has reached. */
    Set<Object> run() {
        pushGoodVersion();
        for (int round = 0; round < ROUNDS; round++) {
            switch (random.nextInt(8)) {
                case 0 -> pushGoodVersion();
                case 1 -> interruptGoodVersion();
                case 2 -> failAsCanary();
                case 3 -> wedgeServer();
                case 4 -> failToMoveLink();
                case 5 -> rollBackAtAnyMoment();
                default -> pushBadVersion();
            }
        }
        return agent.seen;
    }

    private void pushGoodVersion() {
        push(Strategy.NONE, Integer.MAX_VALUE);
        awaitLive("a good version goes live, also if it starts slowly or its port is busy");
    }

    /** Restarts may fail a good version, since it could be what has caused them. */
    private void interruptGoodVersion() {
        push(Strategy.NONE, Integer.MAX_VALUE);
        restartAtRandom();
        await(ENDS_WELL, () -> isFailedOn(good) || isLive());
        tracker.retry();
        awaitLive("a retry brings a good version");
    }

    private void pushBadVersion() {
        push(Strategy.NONE, 0);
        restartAtRandom();
        await(ENDS_WELL, () -> isFailedOn(good));
    }

    private void failAsCanary() {
        pushGoodVersion();
        push(new Strategy("1", false, null, /* pause= */ true), random.nextInt(1, 15));
        restartAtRandom();
        // The rollout may also halt for another reason, before the machine has heard of its turn.
        await(
                "a canary goes back from a version that fails later",
                () -> isFailedOn(good) || (tracker.state().phase() == Phase.HALTED && servesOnly(good)));
    }

    private void wedgeServer() {
        pushGoodVersion();
        int starts = host.starts;
        host.isWedged = true;
        for (int second = 0; second < 2 * SimulatedSupervisor.TIMEOUT_SECONDS; second++) passSecond(0);
        tracker.require(
                host.starts == starts && agent.lastReport().isUnhealthy(),
                "a server that runs is reported, not restarted");
        tracker.retry();
        awaitLive("a retry restarts an unhealthy server");
    }

    private void failToMoveLink() {
        agent.blockLink();
        push(Strategy.NONE, Integer.MAX_VALUE);
        await("a link that cannot be moved leaves the former version in service", () -> isFailedOn(good));
        agent.folder.isWritable = true;
        tracker.retry();
        awaitLive("a retry moves the link");
    }

    private void rollBackAtAnyMoment() {
        pushGoodVersion();
        push(Strategy.NONE, random.nextInt(2) * random.nextInt(10));
        for (int seconds = random.nextInt(30); seconds > 0; seconds--) passSecond(0);
        tracker.rollBack(Strategy.NONE, /* further= */ false);
        restartAtRandom();
        await("a rollback ends on its target", () -> isLive() || isFailedOn(good));
    }

    private void push(Strategy strategy, int lifetimeSeconds) {
        tracker.push(strategy);
        int loadSeconds = random.nextInt(random.nextInt(4) == 0 ? SimulatedSupervisor.TIMEOUT_SECONDS : 3);
        behaviors.put(
                tracker.version(),
                new Behavior(
                        loadSeconds,
                        lifetimeSeconds,
                        List.of(Fault.values()).get(random.nextInt(Fault.values().length)),
                        random.nextBoolean()));
    }

    private void restartAtRandom() {
        if (random.nextInt(4) == 0) restart();
        int perThousandTicks = random.nextInt(25);
        for (int seconds = random.nextInt(45); seconds > 0; seconds--) passSecond(perThousandTicks);
    }

    private void restart() {
        if (forgetsAnswers) host.history = StartHistory.FAILED;
        switch (random.nextInt(3)) {
            case 0 -> agent.restart();
            case 1 -> agent.restartSupervisor();
            default -> {
                host.powerOff();
                agent.restart();
                agent.restartSupervisor();
            }
        }
        // Sometimes the tracker sees the machine go offline.
        if (random.nextInt(4) > 0) return;
        agent.online = false;
        tracker.advance();
    }

    private void awaitLive(String promise) {
        await(promise, this::isLive);
        good = tracker.version();
    }

    private void await(String promise, BooleanSupplier condition) {
        for (int second = 0; second == 0 || !hasReported() || !condition.getAsBoolean(); second++) {
            tracker.require(second < MAX_RECOVERY_SECONDS, promise);
            passSecond(0);
        }
    }

    private boolean hasReported() {
        Report report = agent.lastReport();
        return report != null
                && report.counter() == tracker.counter()
                && report.attempt() == tracker.state().attempt();
    }

    private boolean isLive() {
        return agent.lastReport().state() == State.LIVE && servesOnly(tracker.version());
    }

    private boolean isFailedOn(long version) {
        return agent.lastReport().state() == State.FAILED && servesOnly(version);
    }

    private boolean servesOnly(long version) {
        return agent.folder.linked == version
                && host.answersFrom(version)
                && Health.healthy(version).equals(agent.lastReport().health());
    }

    private void passSecond(int restartsPerThousandTicks) {
        tracker.now = tracker.now.plusSeconds(1);
        host.passSecond();
        for (int tick = 0; tick < TICKS_PER_SECOND; tick++) {
            if (random.nextInt(1_000) < restartsPerThousandTicks) restart();
            agent.work(/* fails= */ false);
        }
        agent.contact();
        tracker.advance();
    }
}
