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

    WatchStatus await(WatchStatus started) throws AgentException, IOException, InterruptedException {
        for (WatchStatus status = started; ; status = refresh(started)) {
            requireRunning(status);
            if (status.state() != WatchStatus.State.CURRENT) {
                output.progress(Objects.requireNonNullElse(status.problem(), status.summary()));
                Thread.sleep(POLL_INTERVAL);
                continue;
            }
            long published = status.unshared().published();
            List<SyncMember> members =
                    published == 0 ? List.of() : agent.syncs().members(status.path());
            List<String> fetching = members.stream()
                    .filter(member -> member.isFetching(published))
                    .map(SyncMember::name)
                    .toList();
            // A member may have reported the changes before the sync has asked.
            boolean isArriving = status.hasUnsent()
                    && members.stream()
                                    .filter(member -> member.state() == SyncMember.State.WHOLE)
                                    .count()
                            > (status.unshared().selection().hasPatterns() ? 0 : 1);
            if (fetching.isEmpty() && !isArriving) {
                output.progress("");
                report(status, members);
                return status;
            }
            output.progress("sending your changes to " + String.join(", ", fetching));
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

    private void report(WatchStatus status, List<SyncMember> members) throws AgentException, IOException {
        String self = agent.status().name();
        List<SyncMember> others = members.stream()
                .filter(member -> !member.name().equalsIgnoreCase(self) && member.state() != SyncMember.State.GROUP)
                .toList();
        for (SyncMember member : others) {
            if (member.version() >= status.unshared().published())
                output.note(member.name() + " has your changes"
                        + (member.state() == SyncMember.State.PART ? ", as far as they lie in its part" : ""));
            else output.note(member.name() + " lacks your changes: " + MemberRows.stateOf(member));
        }
        if (status.hasUnsent())
            output.warn(
                    "no member that takes the whole folder has your changes yet; they travel only while this machine's agent runs");
    }
}
