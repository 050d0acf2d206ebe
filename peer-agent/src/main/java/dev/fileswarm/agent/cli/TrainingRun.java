package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Runs several command lines in one JVM, so that one start-up cache records them all. A {@code ;} argument separates the command
 * lines, and the first failure ends the run. {@code packaging/lib/train} is the caller.
 */
@NullMarked
public final class TrainingRun {
    private static final String SEPARATOR = ";";

    private TrainingRun() {}

    public static void main(String[] arguments) {
        Farewell.prepare();
        int status = run(Surroundings.ofProcess(new Fileswarm()), List.of(arguments));
        Farewell.isOver();
        System.exit(status);
    }

    private static int run(Surroundings surroundings, List<String> arguments) {
        int end = arguments.indexOf(SEPARATOR);
        if (end < 0) return Main.run(surroundings, arguments);
        int status = Main.run(surroundings, arguments.subList(0, end));
        return status == ExitStatus.OK.code()
                ? run(surroundings, arguments.subList(end + 1, arguments.size()))
                : status;
    }
}
