package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.MemberRows;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.SyncMember;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Runs {@code sync --wait}: until the folder is current, and the members that are online have this machine's changes. */
@NullMarked
record SyncWait(AgentService agent, Output output) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration MEMBERS_INTERVAL = Duration.ofMillis(300);

    /** How long a member that has given a reason for being behind gets to try again, since the reason may have ended. */
    private static final Duration RETRY_PATIENCE = Duration.ofSeconds(15);

    WatchStatus await(WatchStatus started) throws AgentException, IOException, InterruptedException {
        Duration hindered = Duration.ZERO;
        for (WatchStatus status = started; ; status = refresh(started)) {
            requireRunning(status);
            if (status.state() != WatchStatus.State.CURRENT) {
                output.progress(Objects.requireNonNullElse(status.problem(), status.summary()));
                Thread.sleep(POLL_INTERVAL);
                continue;
            }
            long published = status.unshared().published();
            List<SyncMember> members = published == 0 ? List.of() : othersOf(status);
            List<String> fetching = members.stream()
                    .filter(member -> member.isFetching(published))
                    .map(SyncMember::name)
                    .toList();
            // A member may have reported the changes before the sync has asked.
            boolean isArriving =
                    status.hasUnsent() && members.stream().anyMatch(member -> member.state() == SyncMember.State.WHOLE);
            boolean isHindered = fetching.isEmpty()
                    && status.hasUnsent()
                    && members.stream().anyMatch(member -> member.state() == SyncMember.State.BEHIND);
            if (isHindered) hindered = hindered.plus(MEMBERS_INTERVAL);
            if (fetching.isEmpty() && !isArriving && (!isHindered || hindered.compareTo(RETRY_PATIENCE) > 0)) {
                output.progress("");
                report(status, members);
                return status;
            }
            output.progress("sending your changes" + (fetching.isEmpty() ? "" : " to " + String.join(", ", fetching)));
            Thread.sleep(MEMBERS_INTERVAL);
        }
    }

    private static void requireRunning(WatchStatus status) {
        if (status.state() == WatchStatus.State.PAUSED)
            throw new CommandFailure(
                    ErrorCode.NOT_CURRENT,
                    status.subject() + " is paused",
                    Advice.ofCommand("resume " + ShellWord.of(status.path())));
        if (status.state() == WatchStatus.State.HELD)
            throw new CommandFailure(
                    ErrorCode.NOT_CURRENT,
                    status.subject() + " needs you: " + status.problem(),
                    new Advice(Advice.Kind.GENERAL, status.advice(), status.commands()));
    }

    private WatchStatus refresh(WatchStatus started) throws AgentException, IOException {
        return agent.trees().watches().stream()
                .filter(watch -> watch.path().equals(started.path()))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ErrorCode.NOT_CURRENT,
                        started.subject() + " has been withdrawn",
                        Advice.toRepeat("repeat the command to start it again")));
    }

    private List<SyncMember> othersOf(WatchStatus status) throws AgentException, IOException {
        String self = agent.status().name();
        return agent.syncs().members(status.path()).stream()
                .filter(member -> !member.name().equalsIgnoreCase(self) && member.state() != SyncMember.State.GROUP)
                .toList();
    }

    private void report(WatchStatus status, List<SyncMember> others) {
        for (SyncMember member : others) {
            if (member.version() >= status.unshared().published())
                output.note(member.name() + " has your changes"
                        + (member.state() == SyncMember.State.PART ? ", as far as they lie in its part" : ""));
            else output.note(member.name() + " lacks your changes: " + MemberRows.stateOf(member));
        }
        if (!status.hasUnsent()) return;
        throw new CommandFailure(
                ErrorCode.NOT_CURRENT,
                "no member that takes the whole folder has your changes yet",
                Advice.toRepeat("keep this machine's agent running, and repeat the command when one can fetch them"));
    }
}
