package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.output.VersionText;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot.Standing;
import dev.fileswarm.agent.service.rollout.SourceProblem;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Health;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ways in which a wait for a rollout fails. Each has exit status 1.  */
final class RolloutFailures {
    static final Advice UNCHECKED_SOAK = Advice.of(
            "no canary has a check or a server, so the soak cannot notice a crash; add --check or --run to subscribe or attach");

    private static final int MAX_REASONS = 3;
    private static final Pattern UNANSWERED_CHECK = Pattern.compile(" check .*(timed out after|got no answer)");

    private final Invocation invocation;
    private final Output output;

    RolloutFailures(Invocation invocation) {
        this.invocation = invocation;
        this.output = invocation.output();
    }

    void requireReached(WatchResult result, RolloutId id, Goal goal, RolloutWatch.FailureHandler onFailure)
            throws InterruptedException {
        switch (result) {
            case WatchResult.Reached _ -> {}
            case WatchResult.Failed failed -> throw onFailure.handle(failed.snapshot(), failed.rollbackTarget());
            case WatchResult.Stalled stalled -> throw stalled(stalled.snapshot(), stalled.problem());
            case WatchResult.TimedOut late -> throw timedOut(late.snapshot(), late.missing(), goal.timeout());
            case WatchResult.Unseen _ -> throw timedOutUnseen(id.reference(), goal.timeout());
            case WatchResult.TooFewCopies few -> throw tooFewCopies(id.versionReference(), few.count(), goal);
            case WatchResult.NotArchived archive -> throw notArchived(id, archive, goal.timeout());
            case WatchResult.Superseded moved -> throw superseded(id.version(), moved.newer());
            case WatchResult.Removed _ -> throw removed(id.reference());
        }
    }

    CommandFailure failed(RolloutSnapshot snapshot, @Nullable Long rollbackTarget) {
        List<Subscriber> failed = snapshot.failures();
        Rollout rollout = snapshot.rollout();
        String verb = snapshot.in(Standing.FAILED).isEmpty() ? "is unhealthy" : "failed";
        String outcome = (rollout.halted() ? " is halted: it " : " ") + verb + " on ";
        Advice rollBack = rollbackTarget == null
                ? Advice.NONE
                : Advice.of("; or go back to v" + rollbackTarget + ": ").command("rollback " + snapshot.argument());
        String message = failed.isEmpty()
                ? "the rollout of " + subject(snapshot.rollout()) + (rollout.halted() ? " is halted" : " failed")
                : "the rollout of " + subject(snapshot.rollout()) + outcome + failed.size() + " of "
                        + Count.of(snapshot.subscribers().size(), "machine");

        return new CommandFailure(
                rollout.halted() ? ErrorCode.ROLLOUT_HALTED : ErrorCode.ROLLOUT_FAILED,
                message,
                failed.isEmpty() ? pastCause(snapshot) : reasons(failed),
                mayControl(rollout)
                        ? remedy(snapshot).and(rollBack)
                        : Advice.of("tell " + rollout.owner()
                                + "; only the owner and the writers can retry the rollout or roll it back"));
    }

    /** False only if this machine is known to be neither the owner nor a writer. */
    private boolean mayControl(Rollout rollout) {
        if (invocation.isJob()) return true;
        try {
            String self = invocation.config().name().map(Object::toString).orElse("");
            return rollout.owner().value().equals(self)
                    || invocation
                            .member()
                            .read(tracker -> tracker.artifacts().writers(rollout.owner(), rollout.name()))
                            .stream()
                            .flatMap(list -> list.writers().stream())
                            .anyMatch(writer -> writer.name().value().equals(self) && writer.lastNumber() == null);
        } catch (IOException e) {
            return true;
        }
    }

    /** The same, for a command that does not roll back. It also says which version the machines are left with. */
    CommandFailure failedWithoutRollback(RolloutSnapshot snapshot, @Nullable Long rollbackTarget) {
        CommandFailure failure = failed(snapshot, rollbackTarget);

        Map<Long, Integer> counts = new TreeMap<>();
        for (Subscriber one : snapshot.subscribers()) {
            if (one.liveVersion() != null) counts.merge(one.liveVersion(), 1, Integer::sum);
        }
        StringJoiner versions = new StringJoiner(", ", "; ", "").setEmptyValue("");
        counts.forEach((version, count) ->
                versions.add(Count.of(count, "machine") + (count == 1 ? " is" : " are") + " on v" + version));
        return failure.reworded(failure.getMessage() + versions, failure.why(), failure.whatToTry());
    }

    /** A server that has crashed restarts by itself. A hung server, a halt and a failed update need a retry. */
    private static Advice remedy(RolloutSnapshot snapshot) {
        List<Subscriber> failed = snapshot.failures();
        Advice retry = Advice.ofCommand("rollout retry " + snapshot.argument());
        boolean awaitsServers = !failed.isEmpty()
                && failed.stream()
                        .allMatch(one -> awaitsServer(one, snapshot.rollout().version()));
        if (awaitsServers && failed.stream().anyMatch(RolloutFailures::hangs))
            return Advice.of("restart the server; if --run has started it: ").and(retry);
        return awaitsServers && !snapshot.rollout().halted()
                ? Advice.of("fix the cause; a machine is live again as soon as its server answers")
                : Advice.of("fix the cause, then: ").and(retry);
    }

    private static boolean hangs(Subscriber one) {
        String reason = one.explanation();
        return reason != null
                && UNANSWERED_CHECK.matcher(ReasonLines.cause(reason)).find();
    }

    /** A machine whose server has never answered reports its health's reason as that of its failure. */
    private static boolean awaitsServer(Subscriber one, long version) {
        Health health = one.health();
        return health != null
                && health.version() == version
                && health.is(Health.Status.UNHEALTHY)
                && (Standing.of(one) != Standing.FAILED || Objects.equals(one.reason(), health.reason()));
    }

    /** Explains a halt whose machines have since left or recovered. */
    private @Nullable String pastCause(RolloutSnapshot snapshot) {
        if (snapshot.rollout().lost() > 0)
            return snapshot.lossSentence() + "; the version may be the cause, as when it needs too much memory";
        List<Subscriber> recovered = snapshot.in(Standing.LIVE).stream()
                .filter(one -> one.health() != null && one.reason() != null)
                .toList();
        return recovered.isEmpty() ? null : reasons(recovered);
    }

    private static CommandFailure stalled(RolloutSnapshot snapshot, SourceProblem problem) {
        List<Subscriber> waiting = snapshot.in(Standing.WAITING);
        return CommandFailure.relayed(
                AgentException.Kind.FAILED,
                problem.code(),
                "the rollout of " + subject(snapshot.rollout()) + " is stalled"
                        + (waiting.isEmpty() ? "" : " on " + RolloutSnapshot.names(waiting)),
                problem.why(),
                Advice.of(problem.advice()));
    }

    /** The subscribers in {@code missing} are not live, though they have to be. */
    private CommandFailure timedOut(RolloutSnapshot snapshot, List<Subscriber> missing, WaitLimit timeout) {
        if (snapshot.subscribers().isEmpty()) {
            return new CommandFailure(
                    ErrorCode.ROLLOUT_TIMEOUT,
                    after(timeout) + subject(snapshot.rollout()) + " is live nowhere",
                    "nobody subscribes to it",
                    Advice.of("on each machine: ")
                            .and(snapshot.subscribeCommand())
                            .and("; to wait only for an archive or a download, use --wait-copies 1"));
        }
        RolloutSnapshot late = missing.isEmpty() ? snapshot : new RolloutSnapshot(snapshot.rollout(), missing);
        String why = Stream.of(Standing.values())
                .filter(state -> state != Standing.LIVE && !late.in(state).isEmpty())
                .map(state -> state + ": " + RolloutSnapshot.names(late.in(state)))
                .collect(Collectors.joining("; "));
        List<Subscriber> explained = late.subscribers().stream()
                .filter(one -> one.online() && one.explanation() != null)
                .toList();
        if (!explained.isEmpty()) why += lineBreak() + reasons(explained);
        return new CommandFailure(
                ErrorCode.ROLLOUT_TIMEOUT,
                after(timeout) + snapshot.liveSentence(subject(snapshot.rollout())),
                why.isEmpty() ? null : why,
                nextStep(snapshot));
    }

    private static Advice nextStep(RolloutSnapshot snapshot) {
        if (snapshot.rollout().paused()) return promoteAdvice(snapshot);
        if (snapshot.rollout().noEligibleCanary()) return noCanaryAdvice(snapshot);
        Long soakSeconds = snapshot.rollout().soakRemainingSeconds();
        if (soakSeconds != null && snapshot.rollout().soaking())
            return Advice.of("the soak has " + Sizes.time(soakSeconds) + " left; follow it: ")
                    .and(watchCommand(snapshot.rollout().reference()))
                    .and("; or end it: ")
                    .command("rollout promote " + snapshot.argument());
        return snapshot.stuck().isEmpty() ? keepWatching(snapshot.rollout().reference()) : stuckAdvice(snapshot);
    }

    static Advice promoteAdvice(RolloutSnapshot snapshot) {
        return Advice.of("the rollout is paused after its canaries; to continue: ")
                .command("rollout promote " + snapshot.argument());
    }

    static Advice noCanaryAdvice(RolloutSnapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        String group = rollout.canaryGroup() == null ? "" : " in " + rollout.canaries();
        return Advice.of("no subscriber" + group + " can be a canary, since no hook would judge v" + rollout.version()
                        + "; attach a program with --on-update, or go on without a canary: ")
                .command("rollout promote " + snapshot.argument());
    }

    static Advice stuckAdvice(RolloutSnapshot snapshot) {
        return Advice.of(RolloutSnapshot.names(snapshot.stuck())
                        + " went offline while switching or as a canary, and the rollout waits;"
                        + " only if a machine will not return, go on without it: ")
                .command("rollout retry " + snapshot.argument());
    }

    private static CommandFailure timedOutUnseen(Reference tag, WaitLimit timeout) {
        return new CommandFailure(
                ErrorCode.ROLLOUT_TIMEOUT,
                after(timeout) + "the state of " + tag + " is unknown",
                "the tracker is not answering, or has lost the move",
                keepWatching(tag));
    }

    private static CommandFailure notArchived(RolloutId id, WatchResult.NotArchived result, WaitLimit timeout) {
        String message = id.versionReference() + " is not archived";
        String why = Printable.of(result.why());
        if (result.timedOut())
            return new CommandFailure(
                    ErrorCode.ROLLOUT_TIMEOUT, after(timeout) + message, why, keepWatching(id.reference()));
        return new CommandFailure(
                ErrorCode.ARCHIVE_FAILED,
                message,
                why,
                Advice.of("the rollout is not affected; repair the archive, which tries again by itself, and check: ")
                        .command("versions " + ShellWord.of(id.owner() + "/" + id.name())));
    }

    private static CommandFailure tooFewCopies(Reference version, int copies, Goal goal) {
        return new CommandFailure(
                ErrorCode.ROLLOUT_TIMEOUT,
                after(goal.timeout()) + version + " is on " + copies + " of "
                        + Count.of(goal.copies(), "other machine"),
                "keep this machine running until a subscriber or a download has the version");
    }

    private static CommandFailure superseded(long version, Rollout newer) {
        return new CommandFailure(
                ErrorCode.ROLLOUT_SUPERSEDED,
                "the rollout of " + new VersionText(newer.reference(), version) + " was superseded",
                "the tag has moved again, to v" + newer.version(),
                Advice.of("follow the new rollout: ").and(watchCommand(newer.reference())));
    }

    private static CommandFailure removed(Reference reference) {
        return new CommandFailure(
                ErrorCode.ROLLOUT_SUPERSEDED, reference + " was removed during the rollout", Advice.NONE);
    }

    CommandFailure notPaused(Rollout rollout) {
        Advice status = Advice.ofCommand("rollout status " + ShellWord.of(rollout.reference()));
        String why = rollout.pause() || rollout.soakSeconds() != null
                ? "its canaries are not live yet"
                : "it was started without --pause or --soak";
        return new CommandFailure(
                ErrorCode.ROLLOUT_NOT_PAUSED,
                "the rollout of " + subject(rollout) + " is not paused",
                rollout.halted() ? "a failure has halted it" : why,
                rollout.pause() && !rollout.halted()
                        ? Advice.of("wait for them: ").and(status).and(" --wait --require canaries")
                        : Advice.of("see its state: ").and(status));
    }

    static Advice watchCommand(Reference tag) {
        return Advice.ofCommand("rollout status " + ShellWord.of(tag) + " --watch");
    }

    private static Advice keepWatching(Reference tag) {
        return Advice.of("the rollout continues; follow it: ").and(watchCommand(tag));
    }

    private static String after(WaitLimit timeout) {
        return "timed out after " + Sizes.time(timeout.duration().toSeconds())
                + (timeout.idle() ? " without progress; " : "; ");
    }

    /** The first few distinct reasons, each after the subscribers that gave it. */
    private String reasons(List<Subscriber> failed) {
        Map<String, List<Subscriber>> byReason = failed.stream()
                .collect(Collectors.groupingBy(
                        subscriber -> ReasonLines.excerpt(
                                Objects.requireNonNullElse(subscriber.explanation(), "no reason given"), output),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> parts = new ArrayList<>();
        byReason.forEach((reason, subscribers) -> {
            if (parts.size() < MAX_REASONS)
                parts.add(RolloutSnapshot.names(subscribers) + ": "
                        + (output.isJson() ? ReasonLines.ends(reason) : reason));
        });
        if (byReason.size() > MAX_REASONS) parts.add("and " + Count.of(byReason.size() - MAX_REASONS, "other reason"));
        return String.join(lineBreak(), parts);
    }

    /** A terminal indents by itself. */
    private String lineBreak() {
        return output.isForPerson() ? "\n" : "\n    ";
    }

    private static String subject(Rollout rollout) {
        return RolloutId.of(rollout).text().toString();
    }
}
