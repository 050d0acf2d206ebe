package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Tells the user how to choose another home if the file system refuses access to this one. */
@NullMarked
final class UnwritableHome {
    private static final Set<ErrorCode> CODES =
            Set.of(ErrorCode.NO_PERMISSION, ErrorCode.READ_ONLY, ErrorCode.FILE_ACCESS);
    private static final String ADVICE = "to use another home, set FILESWARM_HOME or pass --home DIR";

    private UnwritableHome() {}

    /** Adds the advice to such a failure, and returns any other unchanged. */
    static CommandFailure advise(CommandFailure failure, Surroundings surroundings, GlobalOptions options) {
        if (CODES.stream().noneMatch(failure::is) || !isAboutHome(failure, surroundings, options)) return failure;
        Advice advice = failure.whatToTry().isEmpty()
                ? Advice.of(ADVICE)
                : failure.whatToTry().and("; " + ADVICE);
        return failure.withAdvice(advice);
    }

    private static boolean isAboutHome(CommandFailure failure, Surroundings surroundings, GlobalOptions options) {
        try {
            return failure.isAbout(
                    Home.choose(surroundings, options.home, options.as).folder());
        } catch (CommandFailure noHome) {
            return false;
        }
    }
}
