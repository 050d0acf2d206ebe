package dev.fileswarm.agent.fleet.subscription.archive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.worker.WorkerStatus;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tags of an {@link Archiver} and the state of each of its versions, shared between its thread and the others. Thread-safe. */
final class ArchiveStatus {
    private static final SubscriberProgress QUEUED = SubscriberProgress.waiting(null);
    private static final List<State> BY_URGENCY =
            List.of(State.FAILED, State.DOWNLOADING, State.WAITING, State.ARCHIVED);

    @GuardedBy("this")
    private Map<Reference, Goal> tags = Map.of();

    @GuardedBy("this")
    private Map<Assignment, Advice> refused = Map.of();

    @GuardedBy("this")
    private final Map<Long, SubscriberProgress> results = new HashMap<>();

    @GuardedBy("this")
    private Map<Reference, SignedTag> moves = Map.of();

    @GuardedBy("this")
    private @Nullable String remark;

    /** The version that is being downloaded or checked. */
    @GuardedBy("this")
    private @Nullable Long running;

    /** Returns whether a tag has changed. Failed versions then get another try. */
    synchronized boolean assign(
            Map<Reference, Goal> nextTags, Map<Reference, SignedTag> nextMoves, Map<Assignment, Advice> nextRefused) {
        refused = Map.copyOf(nextRefused);
        moves = Map.copyOf(nextMoves);
        if (tags.equals(nextTags)) return false;
        tags = Map.copyOf(nextTags);
        results.replaceAll((_, result) -> result.state() == State.FAILED ? QUEUED : result);
        return true;
    }

    synchronized Map<Reference, Goal> tags() {
        return tags;
    }

    synchronized Map<Reference, SignedTag> moves() {
        return moves;
    }

    /** Sets the reason that is shown while all versions are archived. */
    synchronized void showRemark(@Nullable String text) {
        remark = text;
    }

    /** Stops showing a version as archived. */
    synchronized void retract(long number) {
        results.computeIfPresent(number, (_, known) -> known.state() == State.ARCHIVED ? QUEUED : known);
    }

    synchronized List<Long> archivedVersions() {
        return results.entrySet().stream()
                .filter(result -> result.getValue().state() == State.ARCHIVED)
                .map(Map.Entry::getKey)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    synchronized boolean hasRefusal() {
        return !refused.isEmpty();
    }

    synchronized void forgetResults() {
        results.replaceAll((_, _) -> QUEUED);
    }

    /** Sets the versions that the archive has or wants. */
    synchronized void expect(List<Long> numbers) {
        results.keySet().retainAll(numbers);
        numbers.forEach(number -> results.putIfAbsent(number, QUEUED));
    }

    synchronized void begin(long number) {
        running = number;
    }

    /** Returns whether the result is news. */
    synchronized boolean show(long number, SubscriberProgress result) {
        running = null;
        return !result.equals(results.put(number, result));
    }

    /** Shows a problem for every tagged version that is not archived. */
    synchronized void showUnfinished(SubscriberProgress problem) {
        for (Goal goal : tags.values())
            results.merge(
                    goal.version().number(), problem, (known, _) -> known.state() == State.ARCHIVED ? known : problem);
    }

    /** The state of the version that most needs attention. */
    synchronized WorkerStatus summary(SubscriberProgress download) {
        SubscriberProgress worst = states(download).entrySet().stream()
                .filter(entry -> counts(entry.getKey()))
                .map(entry -> naming(entry.getKey(), entry.getValue()))
                .min(Comparator.comparingInt((SubscriberProgress progress) -> BY_URGENCY.indexOf(progress.state()))
                        .thenComparing(progress -> progress.reason() == null))
                .orElse(QUEUED);
        if (worst.state() == State.ARCHIVED) worst = new SubscriberProgress(State.ARCHIVED, 0, 0, 0, 0, remark);
        Long newest = tags.values().stream()
                .map(goal -> goal.version().number())
                .max(Comparator.naturalOrder())
                .orElse(null);
        return new WorkerStatus(newest, newest == null && refused.isEmpty() ? null : worst, null, List.of(), null);
    }

    private static SubscriberProgress naming(long number, SubscriberProgress progress) {
        if (progress.reason() == null) return progress;
        return new SubscriberProgress(
                progress.state(),
                progress.bytesDone(),
                progress.bytesTotal(),
                progress.bytesPerSecond(),
                progress.bytesReceived(),
                "v" + number + ": " + progress.reason(),
                progress.commands(),
                progress.step());
    }

    /** An untagged version counts only until it has been tried. */
    private synchronized boolean counts(long number) {
        return attemptOf(number).isPresent() || QUEUED.equals(results.get(number));
    }

    /** Newest first. */
    synchronized List<Archive.Version> report(SubscriberProgress download) {
        return states(download).entrySet().stream()
                .limit(Archive.MAX_VERSIONS)
                .map(entry -> {
                    String reason = entry.getValue().reason();
                    return new Archive.Version(
                            entry.getKey(),
                            entry.getValue().state(),
                            attemptOf(entry.getKey()).orElse(0),
                            reason == null ? null : Reasons.forTracker(reason, Archive.MAX_REASON_LENGTH));
                })
                .toList();
    }

    @GuardedBy("this")
    private Map<Long, SubscriberProgress> states(SubscriberProgress download) {
        Map<Long, SubscriberProgress> states = new TreeMap<>(Comparator.reverseOrder());
        tags.values().forEach(goal -> states.put(goal.version().number(), QUEUED));
        states.putAll(results);
        if (running != null && !download.equals(QUEUED)) states.put(running, download);
        refused.forEach((assignment, reason) ->
                states.put(assignment.move().version().number(), SubscriberProgress.failed(reason)));
        return states;
    }

    /** Empty if no tag points to the version. */
    private synchronized Optional<Integer> attemptOf(long number) {
        return Stream.concat(
                        tags.values().stream()
                                .filter(goal -> goal.version().number() == number)
                                .map(Goal::attempt),
                        refused.keySet().stream()
                                .filter(one -> one.move().version().number() == number)
                                .map(Assignment::attempt))
                .max(Comparator.naturalOrder());
    }
}
