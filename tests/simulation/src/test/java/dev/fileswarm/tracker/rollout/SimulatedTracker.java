package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagMove;
import dev.fileswarm.tracker.artifact.TestTags;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One tag with its publisher. It keeps the real rollout and history in memory, and signs moves by the agent's real rules. */
final class SimulatedTracker {

    final List<SimulatedAgent> fleet = new ArrayList<>();

    Instant now = Instant.EPOCH;
    Instant upSince = Instant.EPOCH;

    private final int seed;

    /** By version, the counter of the rollback that has undone it. */
    private final Map<Long, Long> rolledBack = new HashMap<>();

    /** By counter, the target of a rollback or the {@code previous} of another move. */
    private final Map<Long, Long> lastGood = new HashMap<>();

    private final Set<Long> released = new HashSet<>();

    private HistoryDocument history = new HistoryDocument("", 0, List.of());
    private CurrentTag tag;
    private dev.fileswarm.tracker.artifact.Strategy strategy;
    private RolloutDocument rollout;
    private long newestVersion;

    SimulatedTracker(int seed) {
        this.seed = seed;
    }

    void push(Strategy options) {
        Long previous = tag == null ? null : firstOf(history().goodVersions());
        newestVersion++;
        move(
                newestVersion,
                TagHistory.attributesOfMove(newestVersion, options, Optional.ofNullable(previous)),
                previous);
    }

    /** Does nothing if there is no way back. */
    void rollBack(Strategy options, boolean further) {
        Long target = firstOf(further ? history().furtherTargets() : history().rollbackTargets());
        if (target == null) return;

        rolledBack.put(version(), counter() + 1);
        move(target, TagHistory.attributesOfRollback(options), target);
    }

    private static Long firstOf(List<TagHistory.GoodVersion> versions) {
        return versions.isEmpty() ? null : versions.getFirst().number();
    }

    private void move(long version, Map<String, String> attributes, Long good) {
        require(!rolledBack.containsKey(good), "a version that was rolled back is no longer good");
        tag = TestTags.of(
                peer("anna", true, false, now), new TagMove("latest", version, counter() + 1, attributes, ""));
        strategy = tag.strategy();
        lastGood.put(counter(), good);
        rollout = RolloutDocument.start(tag, rollout, subscribers(), Instant.EPOCH);
        if (state().phase() == Phase.RELEASED) released.add(version);
    }

    void advance() {
        rollout = rollout.advanced(strategy, participants(), uptime());
        if (state().phase() == Phase.RELEASED) released.add(version());
    }

    void retry() {
        rollout = rollout.retried(subscribers());
    }

    void promote() {
        rollout = rollout.promoted(strategy, participants());
        if (state().phase() == Phase.RELEASED) released.add(version());
    }

    TagHistory history() {
        history = history.with(new Rollout(tag, rollout, subscribers(), uptime()));
        return new TagHistory(history.moves().stream()
                .map(one -> new TagHistory.Move(
                        one.move().counter(),
                        one.move().number(),
                        one.move().attributes(),
                        "",
                        one.outcome(),
                        false,
                        null,
                        one.phase(),
                        one.subscribers(),
                        one.live(),
                        one.failed()))
                .toList());
    }

    Goal goalOf(String name, boolean lacksVersion) {
        Goal goal = new Goal(
                versionOf(version()),
                counter(),
                state().attempt(),
                state().maySwitch(name),
                state().phaseFor(name),
                tag.move().attributes(),
                null);
        return goal.neededFallback(lacksVersion)
                .map(number -> goal.withFallback(versionOf(number)))
                .orElse(goal);
    }

    List<Participant> participants() {
        return subscribers().stream()
                .map(one -> one.participantIn(rollout, strategy, version()))
                .toList();
    }

    private List<Subscriber> subscribers() {
        return fleet.stream()
                .map(agent -> new Subscriber(
                        peer(agent.name, agent.online, agent.inCanaryGroup, agent.seenAt),
                        agent.lastReport() == null
                                ? null
                                : new ReportDocument("", agent.name, agent.lastReport(), Instant.EPOCH),
                        false,
                        agent.isAttachable()))
                .toList();
    }

    Uptime uptime() {
        return new Uptime(upSince, now);
    }

    RolloutState state() {
        return rollout.state();
    }

    dev.fileswarm.tracker.artifact.Strategy strategy() {
        return strategy;
    }

    long version() {
        return tag.move().number();
    }

    long counter() {
        return tag == null ? 0 : tag.counter();
    }

    Long lastGoodAt(long counter) {
        return lastGood.get(counter);
    }

    boolean wasRolledBack(long version, long upToCounter) {
        return rolledBack.getOrDefault(version, Long.MAX_VALUE) <= upToCounter;
    }

    boolean wasReleased(long version) {
        return released.contains(version);
    }

    void require(boolean holds, String rule) {
        if (!holds)
            throw new AssertionError(
                    "seed %d breaks '%s': %s, %s, %s".formatted(seed, rule, tag.move(), state(), fleet));
    }

    private static PeerInfo peer(String name, boolean online, boolean inCanaryGroup, Instant seenAt) {
        return new PeerInfo(
                new PeerName(name),
                null,
                online,
                Instant.EPOCH,
                seenAt,
                List.of(),
                null,
                inCanaryGroup ? List.of("first") : List.of(),
                false,
                null,
                false,
                List.of());
    }

    private static ArtifactVersion versionOf(long number) {
        return new ArtifactVersion(
                SimulatedFolder.ARTIFACT.owner(),
                SimulatedFolder.ARTIFACT.name(),
                number,
                SimulatedFolder.TREE,
                SimulatedFolder.BODY,
                1,
                1,
                Instant.EPOCH,
                "",
                Map.of(),
                null);
    }
}
