package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LocalPath;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.history.PastState;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operand of {@code get --at}, with the version that its time names.
 *
 * @param place where a path of a working copy lies; null if the operand names an artifact
 */
@NullMarked
record PastOperand(
        PastState state, String presentPath, @Nullable Path place) {
    static PastOperand resolve(Invocation invocation, String operand, Instant time)
            throws AgentException, IOException, InterruptedException {
        Optional<LocalPath> local = LocalPath.ofOperand(invocation, operand);
        PathReference source = local.map(LocalPath::inTag).orElseGet(() -> ArtifactLookup.parseWithPath(operand));
        if (local.isEmpty() && !source.version().selector().equals(Reference.Tag.LATEST))
            throw CommandFailure.usage(
                    "--at chooses the version itself",
                    "leave out \":" + source.version().selector() + "\"");
        Reference artifact = source.version().owner() != null
                ? source.version()
                : invocation.agent().call(agent -> ownerOf(agent, source.version()));
        PastState state = invocation.agent().call(agent -> agent.history().findAt(artifact, source.path(), time));
        return new PastOperand(state, source.path(), local.map(LocalPath::place).orElse(null));
    }

    /** Without the tracker, history decides whose artifact a bare name means. */
    private static Reference ownerOf(AgentService agent, Reference name) throws IOException, InterruptedException {
        try {
            return agent.trees().resolve(name).version().artifact().latest();
        } catch (AgentException e) {
            return name;
        }
    }

    /** The operand that names the same without a time. */
    String reference() {
        return referenceTo(state.version().number(), state.path());
    }

    private String referenceTo(long number, String path) {
        return state.version().artifact() + ":v" + number + (path.isEmpty() ? "" : "/" + path);
    }

    boolean wasMoved() {
        return !state.path().equals(presentPath);
    }

    void announce(Output output) {
        ArtifactVersion version = state.version();
        output.note("that is v" + version.number() + ", which " + version.pushedBy() + " pushed at "
                + Times.local(version.time().toString())
                + (wasMoved() ? "; the path was then " + TreePaths.quote(state.path()) : ""));
        ArtifactVersion next = state.gapUntil();
        if (next != null)
            output.note("no version is kept between that and v" + next.number() + ", of "
                    + Times.local(next.time().toString()));
    }

    /** The command that takes a restore in place back. */
    Advice undo(Path target) {
        return Advice.of("to undo this: ")
                .command("get --history "
                        + ShellWord.printable(referenceTo(state.newest().number(), presentPath)) + " -o "
                        + ShellWord.printable(target.toString()) + " --force --delete");
    }
}
