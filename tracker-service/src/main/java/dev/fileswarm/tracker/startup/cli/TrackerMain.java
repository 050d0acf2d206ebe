package dev.fileswarm.tracker.startup.cli;

import dev.fileswarm.protocol.WindowsArguments;
import dev.fileswarm.tracker.platform.Platform;
import dev.fileswarm.tracker.platform.StandardStreams;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/** The executable: {@code tracker} and {@code store}. */
@CommandLine.Command(
        name = "fileswarm",
        description = "Run a Fileswarm tracker or its store.",
        subcommands = {TrackerCommand.class, StoreCommand.class},
        synopsisSubcommandLabel = "tracker|store",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class TrackerMain implements Runnable {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    public static void main(String[] arguments) {
        System.exit(commandLine()
                .execute(Platform.current() == Platform.WINDOWS ? prepareOnWindows(arguments) : arguments));
    }

    /** Returns the arguments. The JDK would write to a pipe or a file in the system's code page. */
    private static String[] prepareOnWindows(String[] given) {
        if (!StandardStreams.current().isOutputTerminal())
            System.setOut(new PrintStream(System.out, /* autoFlush= */ true, StandardCharsets.UTF_8));
        return WindowsArguments.of(given, System.getenv()).toArray(String[]::new);
    }

    static CommandLine commandLine() {
        // On Windows, picocli takes any output for a terminal if TERM is set, as it is in Git Bash.
        CommandLine.Help.Ansi styles =
                StandardStreams.current().isOutputTerminal() ? CommandLine.Help.Ansi.AUTO : CommandLine.Help.Ansi.OFF;
        return new CommandLine(new TrackerMain())
                .setColorScheme(CommandLine.Help.defaultColorScheme(styles))
                .setParameterExceptionHandler(TrackerMain::refuse)
                .setExecutionExceptionHandler(TrackerMain::fail);
    }

    @Override
    public void run() {
        throw StartFailure.wrong("missing command; use \"tracker\" or \"store\"");
    }

    private static int refuse(CommandLine.ParameterException refused, String[] arguments) {
        StartFailure known = RefusedArguments.of(refused);
        say(refused.getCommandLine(), known.getMessage());
        return known.exitStatus();
    }

    private static int fail(Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        StartFailure known = StartFailures.of(failure);
        say(command, known.getMessage());
        return known.exitStatus();
    }

    private static void say(CommandLine command, String message) {
        PrintWriter out = command.getErr();
        out.println("fileswarm: " + message);
        out.flush();
    }
}
