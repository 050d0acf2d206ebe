package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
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

    private static final int SOAK_SECONDS = 12;
    private static final int LEASE_SECONDS = 15;
    private static final int TROUBLED_SECONDS = 300;

    private final Set<Object> seen = new HashSet<>();
    private final SplittableRandom random;
    private final SimulatedTracker tracker;
    private final List<SimulatedAgent> fleet;
    private final String batch;

    /** For how many seconds each bad version works on a machine. */
    private final Map<Long, Integer> lifetimes = new HashMap<>();

    /** The machines whose servers fail on every version, for lack of something else. */
    private final Set<String> cutOff = new HashSet<>();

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
            String name = "m" + i;
            new SimulatedAgent(
                    name,
                    tracker,
                    new SimulatedServer((version, seconds) ->
                            !cutOff.contains(name) && seconds < lifetimes.getOrDefault(version, Integer.MAX_VALUE)));
        }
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
        fleet.forEach(agent -> cutOff.add(agent.name));
        fleet.getFirst().restart();
        passSecondsInContact();
        tracker.require(
                fleet.stream().allMatch(agent -> agent.folder.linked == tracker.version()),
                "an outage moves no released fleet");
        cutOff.clear();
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
        switch (random.nextInt(100)) {
            case 0, 1 -> pushAnyVersion();
            case 2 -> rollBack();
            case 3, 4 -> retry();
            case 5, 6 -> promote();
            case 7, 8 -> cutOff.add(agent.name);
            case 9 -> kill(agent);
            case 10 -> trackerAwaySeconds = random.nextInt(2, 2 * SOAK_SECONDS);
            default -> {
                if (random.nextBoolean()) {
                    cutOff.remove(agent.name);
                    killed.remove(agent);
                }
            }
        }
    }

    private void repair() {
        killsSupervisor = false;
        trackerAwaySeconds = 0;
        cutOff.clear();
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
        fleet.forEach(this::contact);
    }

    private boolean isSettled() {
        return tracker.state().phase() == Phase.RELEASED
                && fleet.stream().allMatch(agent -> agent.isLive() && agent.server.answersFrom(tracker.version()));
    }

    private void passSecondsInContact() {
        for (int second = 0; second < 6; second++) {
            passSecond();
            fleet.forEach(this::contact);
        }
    }

    private void passSecond() {
        tracker.now = tracker.now.plusSeconds(1);
        boolean isTrackerUp = trackerAwaySeconds == 0;
        for (SimulatedAgent agent : fleet) {
            if (!killed.contains(agent)) work(agent);
            if (isTrackerUp && !killed.contains(agent) && random.nextInt(3) > 0) contact(agent);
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
        agent.server.passSecond();
        if (killsSupervisor && agent.server.failsOn(tracker.version())) {
            kill(agent);
            seen.add(Occurrence.KILLED_BY_VERSION);
            return;
        }
        agent.noteHealth();
        for (int ticks = random.nextInt(3, 12); ticks > 0; ticks--) agent.work(/* fails= */ false);
    }

    private void contact(SimulatedAgent agent) {
        agent.online = true;
        agent.seenAt = tracker.now;
        agent.hear();
        agent.report();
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
                && report.state() == State.LIVE
                && report.isUnhealthy();
    }

    private void checkSoak() {
        tracker.require(
                servedSeconds + 1 >= SOAK_SECONDS,
                "a soak counts neither an outage of the tracker nor an earlier attempt");
        tracker.require(
                lifetimes.getOrDefault(tracker.version(), SOAK_SECONDS) >= SOAK_SECONDS,
                "a version that fails within the soak stops at its canaries");
        seen.add(Occurrence.SOAK_SERVED);
    }
}
