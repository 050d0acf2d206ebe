package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.State;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Machines that crash, lose their disk, source or server and return, and an operator who pushes, retries, promotes and rolls back. */
final class FaultyFleet {

    enum Kind {
        IN_BATCHES,
        /** In batches, with consumers that come and go. */
        ATTACHABLE,
        /** Without batches, and with a tag that often moves before a download has ended. */
        FAST_TAG,
        /** The same, with two agents on each folder. */
        SHARED_FOLDERS
    }

    /** Rare situations, which a test counts to show that its seeds reach them. */
    enum Occurrence {
        FULL_BATCH,
        SKIPPED_CANARIES,
        DISMISSED_CANARY,
        THIRD_VERSION_IN_HALT
    }

    private static final int STEPS = 4_000;

    private final Set<Object> seen = new HashSet<>();
    private final Kind kind;
    private final SplittableRandom random;
    private final SimulatedTracker tracker;
    private final List<SimulatedAgent> fleet;
    private final boolean hasBatches;
    private final boolean hasGroup;
    private final String batch;
    private final int limit;

    private boolean promoted;
    private boolean skippedCanaries;

    FaultyFleet(int seed, Kind kind) {
        this.kind = kind;
        random = new SplittableRandom(seed);
        tracker = new SimulatedTracker(seed);
        fleet = tracker.fleet;
        hasBatches = kind == Kind.IN_BATCHES || kind == Kind.ATTACHABLE;
        hasGroup = hasBatches && random.nextBoolean();
        int size = hasBatches ? random.nextInt(4, 13) : random.nextInt(2, 5);
        for (int i = 0; i < size; i++) {
            SimulatedFolder folder =
                    kind == Kind.SHARED_FOLDERS && i % 2 == 1 ? fleet.getLast().folder : new SimulatedFolder();
            SimulatedAgent agent = new SimulatedAgent("m" + i, tracker, folder, kind == Kind.ATTACHABLE);
            agent.inCanaryGroup = hasGroup && i < 3;
            agent.downloadTicks = random.nextInt(1, hasBatches ? 4 : 40);
        }
        boolean isShare = random.nextBoolean();
        limit = isShare ? size / 4 : random.nextInt(1, 4);
        batch = isShare ? "25%" : Integer.toString(limit);
    }

    /** Returns the phases, steps, causes and occurrences that the run has reached. */
    Set<Object> run() {
        tracker.push(Strategy.NONE);
        settle();
        moveTag();
        for (int step = 0; step < STEPS; step++) step();
        recover();
        replaceHomesWithoutSources();
        fleet.forEach(agent -> seen.addAll(agent.seen));
        return seen;
    }

    private void step() {
        SimulatedAgent agent = fleet.get(random.nextInt(fleet.size()));
        int dice = random.nextInt(1_000);
        if (dice < (hasBatches ? 1 : 8)) moveTag();
        else if (dice >= 996) retry();
        else if (dice >= 986) promote();
        else if (dice >= 970) disturb(agent);
        else if (dice >= 935) repair(agent);
        else if (dice >= 865) advance();
        else if (dice >= 795 && agent.isAttachable()) agent.setConsumer(random.nextInt(3) == 0);
        else if (agent.online) act(agent);
    }

    private void act(SimulatedAgent agent) {
        switch (random.nextInt(4)) {
            case 0 -> agent.hear();
            case 1 -> agent.report();
            default -> {
                for (int ticks = random.nextInt(1, 8); ticks > 0; ticks--)
                    work(agent, /* fails= */ random.nextInt(25) == 0);
            }
        }
    }

    private void disturb(SimulatedAgent agent) {
        switch (random.nextInt(10)) {
            case 0 -> agent.replaceHome();
            case 1 -> agent.hasSource = false;
            case 2 -> {
                agent.folder.isMounted = false;
                agent.writtenOff = true;
            }
            case 3 -> agent.isServerDead = true;
            default -> {
                agent.restart();
                agent.online = random.nextInt(3) == 0;
            }
        }
    }

    private static void repair(SimulatedAgent agent) {
        agent.online = true;
        agent.hasSource = true;
        agent.folder.isMounted = true;
        agent.isServerDead = false;
    }

    /** All machines return at once, and nothing fails any more. */
    private void recover() {
        retry();
        fleet.forEach(FaultyFleet::repair);
        settle();
    }

    private void replaceHomesWithoutSources() {
        for (SimulatedAgent agent : fleet) {
            agent.hasSource = false;
            agent.replaceHome();
        }
        settle();
    }

    private void settle() {
        for (int round = 0; round == 0 || !isOver(); round++) {
            tracker.require(round < 30 * fleet.size(), "the rollout ends with every machine live");
            for (SimulatedAgent agent : fleet) {
                agent.hear();
                for (int ticks = random.nextInt(5, 15); ticks > 0; ticks--) work(agent, /* fails= */ false);
                agent.report();
            }
            advance();
            promote();
        }
    }

    private boolean isOver() {
        return tracker.state().phase() == Phase.RELEASED
                && !tracker.state().isOpen()
                && fleet.stream().allMatch(agent -> agent.isLive() && agent.folder.linked == tracker.version());
    }

    private void moveTag() {
        long former = tracker.counter();
        String size = hasBatches ? batch : null;
        if (random.nextInt(3) == 0)
            tracker.rollBack(new Strategy(null, false, size, false), /* further= */ random.nextInt(4) == 0);
        if (tracker.counter() == former)
            tracker.push(hasBatches || random.nextInt(3) == 0 ? gated(size) : Strategy.NONE);
        promoted = false;
        skippedCanaries = false;
    }

    private Strategy gated(String batchSize) {
        String canaries = random.nextBoolean() ? batch : "4";
        return new Strategy(hasGroup ? "@first" : canaries, random.nextInt(4) == 0, batchSize, random.nextBoolean());
    }

    private void retry() {
        fleet.forEach(agent -> agent.writtenOff |= !agent.online);
        tracker.retry();
    }

    private void promote() {
        if (kind == Kind.ATTACHABLE) advance();
        RolloutState former = tracker.state();
        promoted |= former.phase() == Phase.PAUSED;
        tracker.promote();
        if (former.phase() != Phase.CANARY || tracker.state().phase() == Phase.CANARY) return;
        tracker.require(former.canaries().isEmpty(), "a promotion passes no canary");
        skippedCanaries = true;
        seen.add(Occurrence.SKIPPED_CANARIES);
    }

    private void advance() {
        List<Participant> known = tracker.participants();
        RolloutState former = tracker.state();
        tracker.advance();
        RolloutState state = tracker.state();
        seen.add(state.phase());
        tracker.require(
                state.equals(former)
                        || state.advance(tracker.strategy(), known, tracker.uptime())
                                .equals(state),
                "a second tracker would change nothing");
        tracker.require(!tracker.strategy().rollback() || state.phase() != Phase.HALTED, "a rollback does not halt");
        if (state.phase() == Phase.HALTED && known.stream().anyMatch(Participant::runsThirdVersion))
            seen.add(Occurrence.THIRD_VERSION_IN_HALT);
        if (former.batch() == null) return;
        fleet.forEach(agent ->
                agent.writtenOff |= !agent.online && former.batch().finishing().contains(agent.name));
        for (Participant one : known) {
            checkCanary(one, former, state);
            if (!one.is(State.LIVE) && state.maySwitch(one.name()) && !former.maySwitch(one.name()))
                checkAdmission(one, known, former, state);
        }
    }

    private void checkCanary(Participant one, RolloutState former, RolloutState state) {
        boolean was = former.canaries().contains(one.name());
        boolean is = state.canaries().contains(one.name());
        if (is && !was) tracker.require(one.isJudge(), "a new canary has a hook");
        if (was && !is && former.maySwitch(one.name()) && state.phase() == former.phase()) {
            tracker.require(state.reassignedSince(former).contains(one.name()), "a dismissed canary is told");
            seen.add(Occurrence.DISMISSED_CANARY);
        }
    }

    private void checkAdmission(
            Participant admitted, List<Participant> known, RolloutState former, RolloutState state) {
        tracker.require(
                state.phase() != former.phase() || state.reassignedSince(former).contains(admitted.name()),
                "an admitted machine is told");
        if (tracker.strategy().rollback()) return;
        // After the release, the failure of a pod that has replaced a live one stops no other machine.
        Predicate<Participant> counts =
                Participant.among(state.batch().deferred()).or(_ -> state.phase() != Phase.RELEASED);
        tracker.require(known.stream().filter(counts).noneMatch(one -> one.is(State.FAILED)), "no failure is passed");
        if (state.canaries().contains(admitted.name())) {
            tracker.require(admitted.inCanaryGroup() == hasGroup, "the canaries are from the group");
        } else if (!skippedCanaries) {
            Predicate<SimulatedAgent> hasJudged = agent -> agent.hasJudged(tracker.version());
            tracker.require(promoted || !tracker.strategy().pause(), "only canaries switch before the promotion");
            tracker.require(
                    fleet.stream().anyMatch(hasJudged)
                            && fleet.stream()
                                    .filter(agent -> state.canaries().contains(agent.name))
                                    .allMatch(hasJudged),
                    "the canaries go first");
        }
    }

    private void work(SimulatedAgent agent, boolean fails) {
        agent.work(fails);
        if (!hasBatches || !agent.isSwitching()) return;
        long switching = fleet.stream()
                .filter(one -> one.isSwitching() && !one.writtenOff)
                .count();
        tracker.require(switching <= limit, "the batch is not exceeded");
        if (switching == limit) seen.add(Occurrence.FULL_BATCH);
    }
}
