package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.util.List;

/**
 * What went wrong with some of a command's arguments, while the others are gone on with. Each is told at once, but for the
 * worst, which ends the command.
 */
public final class FailuresAmongMany {
    private final Invocation invocation;
    private CommandFailure worst;

    public FailuresAmongMany(Invocation invocation) {
        this.invocation = invocation;
    }

    public void add(Exception exception) {
        CommandFailure failure = Failures.of(exception, invocation.surroundings(), invocation.options());
        boolean isWorse =
                worst == null || failure.status().code() > worst.status().code();
        CommandFailure told = isWorse ? worst : failure;
        if (isWorse) worst = failure;
        if (told != null) new ErrorPrinter(invocation.surroundings(), invocation.options(), List.of()).failure(told);
    }

    /** Throws a failure that concerns the whole command, such as wrong usage, and adds any other. */
    public void addOrEnd(CommandFailure failure) {
        if (failure.status() != ExitStatus.NOT_FOUND && failure.status() != ExitStatus.FAILED) throw failure;
        add(failure);
    }

    /** @throws CommandFailure the worst, if there was any */
    public void endIfAny() {
        if (worst != null) throw worst;
    }
}
