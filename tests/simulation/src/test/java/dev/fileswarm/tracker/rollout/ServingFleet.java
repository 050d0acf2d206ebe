package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.rollout.SimulatedHost.Behavior;
import dev.fileswarm.tracker.rollout.SimulatedHost.Fault;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/** Machines with servers, second by second: versions that fail after a while, outages of something else, and killed supervisors. */
final class ServingFleet {

    enum Occurrence {
        SOAK_SERVED,
        SOAK_PROMOTED,
        TRACKER_AWAY_IN_SOAK,
        HALT_IN_PAUSE,
        HALT_IN_BATCHES,
        CANARY_WENT_BACK,
        KILLED_BY_VERSION
    }

    /** A version that fails this soon is noticed within the soak. */
    private static final int CAUGHT_SECONDS = 12;

    private static final int SOAK_SECONDS = CAUGHT_SECONDS + SimulatedSupervisor.DETECTION_SECONDS;
    private static final int LEASE_SECONDS = 15;
    private static final int TROUBLED_SECONDS = 450;

    private final Set<Object> seen = new HashSet<>();
    private final SplittableRandom random;
    private final SimulatedTracker tracker;
    private final List<SimulatedAgent> fleet;
    private final String batch;

    /** For how many seconds each bad version works on a machine. */
    private final Map<Long, Integer> lifetimes = new HashMap<>();

    /** The machines whose supervisors are dead. They look online until their leases end. */
    private final Set<SimulatedAgent> killed = new HashSet<>();

    private boolean killsSupervisor;
    private int trackerAwaySeconds;

    /** The whole seconds of this attempt's soak in which the tracker was up, not counting the current one. */
    private int servedSeconds;

    ServingFleet(int seed) {
        random = new SplittableRandom(seed);
        tracker = new SimulatedTracker(seed);
        fleet = tracker.fleet;
        batch = random.nextInt(3) == 0 ? null : "1";
        for (int i = random.nextInt(3, 6); i > 0; i--) {
            new SimulatedAgent(
                    "m" + i,
                    tracker,
                    new SimulatedHost(tracker, this::behaviorOf),
                    SimulatedSupervisor.options(/* reloads= */ false, random.nextBoolean(), 0),
                    /* attaches= */ false);
        }
    }

    private Behavior behaviorOf(long version) {
        return new Behavior(
                1,
                lifetimes.getOrDefault(version, Integer.MAX_VALUE),
                version % 3 == 0 ? Fault.CRASH : Fault.HANG,
                false);
    }

    /** Returns the steps, causes and occurrences that the run has reached. */
    Set<Object> run() {
        tracker.push(Strategy.NONE);
        settle("the first push starts the servers");
        pushAnyVersion();
        for (int second = 0; second < TROUBLED_SECONDS; second++) {
            disturb();
            passSecond();
        }
        repair();
        push(/* pause= */ false);
        settle("a good version is released, whatever came before it");
        sufferOutage();
        breakReleasedVersion();
        fleet.forEach(agent -> seen.addAll(agent.seen));
        return seen;
    }

    private void sufferOutage() {
        fleet.forEach(agent -> agent.host.isCutOff = true);
        fleet.getFirst().restart();
        passSecondsInContact();
        tracker.require(
                fleet.stream().allMatch(agent -> agent.folder.linked == tracker.version()),
                "an outage moves no released fleet");
        fleet.forEach(agent -> agent.host.isCutOff = false);
        settle("the fleet recovers from an outage by itself");
    }

    private void breakReleasedVersion() {
        long good = tracker.version();
        tracker.push(Strategy.NONE);
        settle("a version without a strategy becomes live");
        lifetimes.put(tracker.version(), 0);
        passSecondsInContact();
        if (random.nextBoolean()) {
            rollBack();
            settle("a rollback works when the servers are dead");
        } else {
            push(/* pause= */ false);
            settle("former trouble is not blamed on the cure");
        }
        tracker.require(
                Objects.equals(tracker.lastGoodAt(tracker.counter()), good),
                "a version is good unless most machines are unhealthy when it is superseded");
    }

    private void disturb() {
        SimulatedAgent agent = fleet.get(random.nextInt(fleet.size()));
        switch (random.nextInt(150)) {
            case 0, 1 -> pushAnyVersion();
            case 2 -> rollBack();
            case 3, 4 -> retry();
            case 5, 6 -> promote();
            case 7, 8 -> agent.host.isCutOff = true;
            case 9 -> kill(agent);
            case 10 -> trackerAwaySeconds = random.nextInt(2, 2 * SOAK_SECONDS);
            default -> {
                if (random.nextBoolean()) {
                    agent.host.isCutOff = false;
                    killed.remove(agent);
                }
            }
        }
    }

    private void repair() {
        killsSupervisor = false;
        trackerAwaySeconds = 0;
        fleet.forEach(agent -> agent.host.isCutOff = false);
        killed.clear();
    }

    private void pushAnyVersion() {
        push(/* pause= */ random.nextInt(3) == 0);
        if (random.nextBoolean()) return;
        lifetimes.put(tracker.version(), random.nextInt(2 * SOAK_SECONDS));
        killsSupervisor = random.nextBoolean();
    }

    private void push(boolean pause) {
        tracker.push(new Strategy(random.nextBoolean() ? "1" : "2", false, batch, pause, SOAK_SECONDS));
        killsSupervisor = false;
        servedSeconds = 0;
    }

    private void rollBack() {
        tracker.rollBack(new Strategy(null, false, batch, false), /* further= */ false);
    }

    private void retry() {
        tracker.retry();
        servedSeconds = 0;
    }

    private void promote() {
        advance();
        boolean wasSoaking = tracker.state().isSoaking();
        tracker.promote();
        if (!wasSoaking) return;
        tracker.require(tracker.state().phase() != Phase.CANARY, "a promotion ends the soak");
        seen.add(Occurrence.SOAK_PROMOTED);
    }

    private void kill(SimulatedAgent agent) {
        agent.restart();
        killed.add(agent);
    }

    /** Ends once every machine has heard of the release, and has reported that it answers from the version. */
    private void settle(String promise) {
        for (int second = 0; !isSettled(); second++) {
            tracker.require(second < 300 && tracker.state().phase() != Phase.HALTED, promise);
            passSecond();
        }
        fleet.forEach(SimulatedAgent::contact);
    }

    private boolean isSettled() {
        return tracker.state().phase() == Phase.RELEASED
                && fleet.stream().allMatch(agent -> agent.isLive() && agent.isHealthyOn(tracker.version()));
    }

    private void passSecondsInContact() {
        for (int second = 0; second < 2 * SimulatedSupervisor.DETECTION_SECONDS; second++) {
            passSecond();
            fleet.forEach(SimulatedAgent::contact);
        }
    }

    private void passSecond() {
        tracker.now = tracker.now.plusSeconds(1);
        boolean isTrackerUp = trackerAwaySeconds == 0;
        for (SimulatedAgent agent : fleet) {
            agent.host.passSecond();
            if (!killed.contains(agent)) work(agent);
            if (isTrackerUp && !killed.contains(agent) && random.nextInt(3) > 0) agent.contact();
            agent.online = agent.seenAt.plusSeconds(LEASE_SECONDS).isAfter(tracker.now);
        }
        if (isTrackerUp) {
            advance();
            if (tracker.state().isSoaking()) servedSeconds++;
            return;
        }
        trackerAwaySeconds--;
        tracker.upSince = tracker.now;
        if (tracker.state().isSoaking()) seen.add(Occurrence.TRACKER_AWAY_IN_SOAK);
    }

    private void work(SimulatedAgent agent) {

        if (killsSupervisor && agent.host.failsOn(tracker.version())) {
            kill(agent);
            seen.add(Occurrence.KILLED_BY_VERSION);
            return;
        }

        for (int ticks = random.nextInt(3, 12); ticks > 0; ticks--) agent.work(/* fails= */ false);
    }

    private void advance() {
        RolloutState former = tracker.state();
        tracker.advance();
        RolloutState state = tracker.state();
        tracker.require(
                state.equals(former)
                        || state.advance(tracker.strategy(), tracker.participants(), tracker.uptime())
                                .equals(state),
                "a second tracker would change nothing");
        boolean isHalted = state.phase() == Phase.HALTED;
        if (tracker.strategy().rollback() || former.phase() == Phase.RELEASED) {
            tracker.require(!isHalted, "neither a rollback nor a released version halts");
            return;
        }
        tracker.require(
                isHalted || fleet.stream().noneMatch(this::reportsUnhealthy),
                "before the release, an unhealthy machine halts the rollout");
        if (isHalted && former.phase() == Phase.PAUSED) seen.add(Occurrence.HALT_IN_PAUSE);
        if (isHalted && former.phase() == Phase.ROLLING) seen.add(Occurrence.HALT_IN_BATCHES);
        if (!isHalted && former.phase() == Phase.CANARY && state.phase() != Phase.CANARY) checkSoak();
    }

    private boolean reportsUnhealthy(SimulatedAgent agent) {
        Report report = agent.lastReport();
        return agent.online
                && report.counter() == tracker.counter()
                && report.attempt() == tracker.state().attempt()
                && report.state() == State.LIVE
                && report.isUnhealthy();
    }

    private void checkSoak() {
        tracker.require(
                servedSeconds + 1 >= SOAK_SECONDS,
                "a soak counts neither an outage of the tracker nor an earlier attempt");
        tracker.require(
                lifetimes.getOrDefault(tracker.version(), CAUGHT_SECONDS) >= CAUGHT_SECONDS,
                "a version that fails within the soak stops at its canaries");
        seen.add(Occurrence.SOAK_SERVED);
    }
}
