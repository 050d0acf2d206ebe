package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/** What {@code push} publishes: a path, or standard input for {@code -}. */
@NullMarked
record PushSource(Invocation invocation, Path path, boolean isPiped) {
    static final Path STANDARD_INPUT = Path.of("-");

    private static final List<String> NEED_A_PATH = List.of("--watch", "--if-current", "--exclude");

    /** Work that reads the path. */
    interface Use<T> {
        T run() throws IOException, AgentException, InterruptedException;
    }

    /** Checks the operands, and reads nothing yet. */
    static PushSource of(Invocation invocation, Path given, @Nullable PushTarget target, ParseResult arguments) {
        Path path = invocation.surroundings().resolveForAgent(given);
        if (!given.equals(STANDARD_INPUT)) {
            if (Files.exists(path)) return new PushSource(invocation, path, /* isPiped= */ false);
            throw new CommandFailure(ErrorCode.FILE_NOT_FOUND, "no such file or folder: " + path, "check the path");
        }
        for (String option : NEED_A_PATH) {
            if (arguments.hasMatchedOption(option))
                throw CommandFailure.usage(
                        option + " does not apply to standard input", "leave it out, or push a path");
        }
        Advice example = Advice.of("tar c docs | ").command("push - docs.tar");
        if (target == null) throw CommandFailure.usage("a push from standard input needs a NAME", example);
        Answers answers = invocation.surroundings().answers();
        if (answers.isPerson() || answers.isShell())
            throw CommandFailure.usage("\"-\" means standard input, but nothing is piped into this command", example);
        return new PushSource(invocation, PipedFile.pathIn(invocation.home(), target.name()), /* isPiped= */ true);
    }

    /** Fails before a pipe is consumed, if the push would be refused whatever it has. */
    void checkTarget(PushRequest request, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        if (!isPiped) return;
        PushTarget target = request.target();
        Reference artifact = target.artifact();
        invocation
                .agent()
                .start(limits)
                .trees()
                .checkRollout(new RolloutRequest(
                        artifact, target.tag(), request.target().strategy()));
    }

    /** Runs the work while the path has the data. */
    <T> T use(PushRequest request, Use<T> work) throws IOException, AgentException, InterruptedException {
        if (!isPiped) return work.run();
        try (PipedFile file = PipedFile.reserve(path)) {
            if (file.fill(invocation.surroundings().in(), invocation.output()) == 0 && !request.has(Flag.ALLOW_EMPTY))
                throw new CommandFailure(
                        ErrorCode.EMPTY_PUSH,
                        "nothing was pushed, because standard input is empty",
                        "check the command before the pipe; to push an empty file, add --allow-empty");
            return work.run();
        }
    }
}
