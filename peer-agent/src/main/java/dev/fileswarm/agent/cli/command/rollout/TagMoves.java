package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.history.Revival;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the commands that move a tag have in common. */
public final class TagMoves {
    private TagMoves() {}

    /** The tag that a reference names. Fails for a version number, which has no rollout. */
    static Reference.Tag tagOf(Reference reference) {
        if (reference.selector() instanceof Reference.Tag tag) return tag;
        throw CommandFailure.usage(
                reference + " names a version, but a rollout belongs to a tag",
                Advice.of("name the tag, or none for latest: "
                                + ShellWord.of(reference.withSelector(Reference.Tag.LATEST))
                                + "; to roll this version out: ")
                        .command("rollout start " + ShellWord.of(reference)));
    }

    /** The move of a tag of the artifact that the user has named. */
    static Effect effectOn(String typed) {
        return Effect.shownBy("the tag has moved", "versions", typed.replaceFirst(":.*", ""));
    }

    /** What a move does if its version has no source. */
    public enum WithoutSource {
        FAIL,
        ASK_OR_FAIL,
        /** For a rollback, which also stops the spread of a bad version. */
        ASK_OR_MOVE,
        MOVE;

        public static WithoutSource allowedIf(boolean isAllowed) {
            return isAllowed ? MOVE : ASK_OR_FAIL;
        }
    }

    /** Makes sure that a version has a source before a tag moves to it. Returns whether this machine has become that source. */
    public static boolean provideSource(
            Invocation invocation, AgentService agent, Reference reference, WithoutSource otherwise)
            throws AgentException, IOException, InterruptedException {
        Revival revival = agent.history().revive(reference, event -> {
            if (!invocation.output().isJson()) new AgentReporter(invocation.output()).on(event);
        });
        invocation.output().progress("");
        ArtifactVersion version = revival.version();
        if (revival.outcome() == Revival.Outcome.REBUILT)
            invocation
                    .output()
                    .note("rebuilt " + version.reference()
                            + " from this machine's history, and serving it as a snapshot");
        if (revival.outcome() == Revival.Outcome.UNAVAILABLE) {
            invocation
                    .output()
                    .note(version.reference() + " has no source, and this machine cannot rebuild it; "
                            + version.pushedBy() + " has pushed it, and may have it in history");
            Confirmation confirmation = new Confirmation(invocation);
            boolean isRequired = otherwise == WithoutSource.FAIL;
            boolean asks = !isRequired && otherwise != WithoutSource.MOVE && confirmation.isInteractive();
            if (asks ? !confirmation.ask("Move the tag anyway?") : isRequired || otherwise == WithoutSource.ASK_OR_FAIL)
                throw new CommandFailure(
                        asks ? ErrorCode.NOT_CONFIRMED : ErrorCode.NO_SOURCE,
                        "the tag has not moved",
                        "run this command on a machine that has had the version, or choose another"
                                + (otherwise == WithoutSource.ASK_OR_FAIL
                                        ? "; to go on anyway, add --allow-no-source"
                                        : ""));
        }
        return revival.outcome() == Revival.Outcome.REBUILT;
    }

    /** Warns if the version has no source or supersedes an unreleased one, and returns the fields of the JSON result. */
    public static Map<String, @Nullable Object> report(Invocation invocation, TagChange change, String tag)
            throws IOException {
        ArtifactVersion version = change.version();
        RolloutId id = RolloutId.of(version, new Reference.Tag(tag), change.counter());
        TagChange.warningAbout(change.superseded()).ifPresent(invocation.output()::warn);
        WatchReport.of(invocation).warnOfMove(version, tag, invocation.output());
        if (Objects.equals(version.completeCopies(), 0)
                && !RolloutWatch.inThisProcess(invocation).isRecovering(id.owner(), id.name(), id.tag()))
            invocation
                    .output()
                    .warn("no online machine holds all of " + version.reference() + "; downloads will wait for one");
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", version.reference());
        fields.put("tag", tag);
        fields.put("version", version.number());
        fields.put("previous", change.previous());
        fields.put("moved", change.moved());
        return fields;
    }

    /** Reports a move before the wait for its goal, and returns the fields of the JSON result. */
    static Map<String, @Nullable Object> announce(
            Invocation invocation, String verb, TagChange change, Reference.Tag tag, Goal goal) throws IOException {
        Output output = invocation.output();
        RolloutId id = RolloutId.of(change.version(), tag, change.counter());
        boolean replacesAnother = change.previous() != null && change.previous() != id.version();
        output.done(
                change.moved()
                        ? verb + " " + id.text() + (replacesAnother ? " (was v" + change.previous() + ")" : "")
                        : id.reference() + " is already v" + id.version() + "; no new rollout was started");
        Map<String, @Nullable Object> fields = report(invocation, change, tag.name());
        if (!goal.waits()) {
            output.note(Advice.of("follow it: ").and(id.watchCommand()));
            // Without a tag in the command, the user may have meant the one that the machines follow.
            if (tag.equals(Reference.Tag.LATEST))
                new RolloutDisplay(invocation)
                        .showOtherTags(RolloutWatch.inThisProcess(invocation).otherTags(id.reference()));
        }
        return fields;
    }
}
