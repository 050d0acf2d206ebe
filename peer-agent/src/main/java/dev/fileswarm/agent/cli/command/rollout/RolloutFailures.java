package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.access.Member;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.model.Count;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.text.Printable;
import dev.fileswarm.agent.text.ShellWord;
import dev.fileswarm.agent.tracker.Rollout;
import dev.fileswarm.agent.tracker.Subscriber;
import dev.fileswarm.agent.tracker.TrackerException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ways in which a wait for a rollout fails. Each has exit status 1. */
final class RolloutFailures {
    private static final String TIMED_OUT = "rollout-timeout";
    private static final String SUPERSEDED = "rollout-superseded";
    private static final int MAX_REASONS = 3;
    private static final int MAX_REASON_LINES = 8;

    private RolloutFailures() {}

    static CommandFailure failed(Snapshot snapshot, Member member) throws IOException {
        List<Subscriber> failed = snapshot.in(State.FAILED);
        Rollout rollout = snapshot.rollout();
        String outcome = rollout.halted() ? " is halted: it failed on " : " failed on ";
        String message = failed.isEmpty()
                ? "the rollout of " + snapshot.subject() + (rollout.halted() ? " is halted" : " failed")
                : "the rollout of " + snapshot.subject() + outcome + failed.size() + " of "
                        + Count.of(snapshot.subscribers().size(), "subscriber");
        return CommandFailure.failed(
                rollout.halted() ? "rollout-halted" : "rollout-failed",
                message,
                failed.isEmpty() ? null : reasons(failed),
                "fix the cause, then: fileswarm rollout retry " + snapshot.argument()
                        + rollbackAdvice(snapshot, member));
    }

    private static String rollbackAdvice(Snapshot snapshot, Member member) throws IOException {
        Rollout rollout = snapshot.rollout();
        try {
            return member
                    .read(tracker -> tracker.rollouts()
                            .history(rollout.owner(), rollout.name(), new Reference.Tag(rollout.tag())))
                    .rollbackTargets()
                    .stream()
                    .findFirst()
                    .map(good -> "; or go back to v" + good.number() + ": fileswarm rollback " + snapshot.argument())
                    .orElse("");
        } catch (TrackerException e) {
            return ""; // the rollout's failure matters more than this one
        }
    }

    static CommandFailure noSource(Snapshot snapshot) {
        return CommandFailure.failed(
                "rollout-no-source",
                "the rollout of " + snapshot.subject() + " is stalled on " + Snapshot.names(snapshot.in(State.WAITING)),
                "no online machine holds all of v" + snapshot.rollout().version(),
                "start a machine that holds it, or push its files again; "
                        + keepWatching(snapshot.rollout().reference()));
    }

    /** The subscribers in {@code missing} are not live, though they have to be. */
    static CommandFailure timedOut(Snapshot snapshot, List<Subscriber> missing, Duration timeout) {
        if (snapshot.subscribers().isEmpty()) {
            return CommandFailure.failed(
                    TIMED_OUT,
                    after(timeout) + snapshot.subject() + " is live nowhere",
                    "nobody subscribes to it",
                    "on each machine: " + snapshot.subscribeCommand());
        }
        Snapshot late = missing.isEmpty() ? snapshot : new Snapshot(snapshot.rollout(), missing);
        String why = Stream.of(State.values())
                .filter(state -> state != State.LIVE && !late.in(state).isEmpty())
                .map(state -> state + ": " + Snapshot.names(late.in(state)))
                .collect(Collectors.joining("; "));
        return CommandFailure.failed(
                TIMED_OUT,
                after(timeout) + snapshot.liveSentence(),
                why.isEmpty() ? null : why,
                keepWatching(snapshot.rollout().reference()));
    }

    static CommandFailure timedOutUnseen(Reference tag, Duration timeout) {
        return CommandFailure.failed(
                TIMED_OUT,
                after(timeout) + "the state of " + tag + " is unknown",
                "the tracker is not answering, or has lost the move",
                keepWatching(tag));
    }

    static CommandFailure tooFewCopies(Reference version, int copies, Goal goal) {
        return CommandFailure.failed(
                TIMED_OUT,
                after(goal.timeout()) + version + " is on " + copies + " of " + Count.of(goal.copies(), "other peer"),
                null,
                "keep this machine running until a subscriber or a download has the version");
    }

    static CommandFailure superseded(long version, Rollout newer) {
        return CommandFailure.failed(
                SUPERSEDED,
                "the rollout of " + newer.reference() + " v" + version + " was superseded",
                "the tag has moved again, to v" + newer.version(),
                "follow the new rollout: " + watchCommand(newer.reference()));
    }

    static CommandFailure removed(Reference reference) {
        return CommandFailure.failed(SUPERSEDED, reference + " was removed during the rollout", null, null);
    }

    static String watchCommand(Reference tag) {
        return "fileswarm rollout status " + ShellWord.of(tag) + " --watch";
    }

    private static String keepWatching(Reference tag) {
        return "the rollout continues; follow it: " + watchCommand(tag);
    }

    private static String after(Duration timeout) {
        return "timed out after " + Sizes.time(timeout.toSeconds()) + "; ";
    }

    /** The first few distinct reasons, each after the subscribers that gave it. */
    private static String reasons(List<Subscriber> failed) {
        Map<String, List<Subscriber>> byReason = failed.stream()
                .collect(Collectors.groupingBy(
                        subscriber -> Objects.requireNonNullElse(subscriber.reason(), "no reason given"),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> parts = new ArrayList<>();
        byReason.forEach((reason, subscribers) -> {
            if (parts.size() < MAX_REASONS) parts.add(Snapshot.names(subscribers) + ": " + quoted(reason));
        });
        if (byReason.size() > MAX_REASONS) parts.add("and " + Count.of(byReason.size() - MAX_REASONS, "other reason"));
        return String.join("\n    ", parts);
    }

    /** The first and the last lines of a reason. Further lines are marked, so that none can pass for this program's. */
    private static String quoted(String reason) {
        List<String> lines = new ArrayList<>(
                Printable.text(reason).lines().filter(line -> !line.isBlank()).toList());
        if (lines.size() > MAX_REASON_LINES) {
            lines.subList(1, lines.size() - MAX_REASON_LINES + 2).clear();
            lines.add(1, "...");
        }
        return String.join("\n    | ", lines);
    }
}
