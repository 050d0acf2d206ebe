package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.FatalErrors;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Resumable;
import dev.fileswarm.agent.cli.command.account.JoinThen;
import dev.fileswarm.agent.cli.command.help.HelpJson;
import dev.fileswarm.agent.cli.command.help.HelpText;
import dev.fileswarm.agent.cli.command.help.Overview;
import dev.fileswarm.agent.cli.command.service.systemd.SystemAccount;
import dev.fileswarm.agent.cli.failure.ErrorPrinter;
import dev.fileswarm.agent.cli.home.HomeOwner;
import dev.fileswarm.agent.cli.output.JsonLine;
import dev.fileswarm.agent.cli.output.LogLines;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.shell.PathExpansion;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.warm.LostAgentException;
import dev.fileswarm.agent.fleet.serving.OrphanReaper;
import dev.fileswarm.agent.fleet.subscription.Subscriptions;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.WindowsArguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command line's entry. */
@CommandLine.Command(
        name = "fileswarm",
        description = "Get files and folders from a few machines to many in your network.",
        exitCodeList = {
            "0:success",
            "1:failure",
            "2:usage error",
            "3:not found",
            "4:not allowed",
            "5:no machine to download from",
            "6:integrity error",
            "130:interrupted",
            "141:broken pipe",
            "143:terminated"
        })
public final class Main extends GlobalOptions implements Runnable {
    private static final long EXIT_DELAY_NANOS = 20_000_000;

    /** False where commands run inside another program, such as a test. */
    private static volatile boolean ownsProcess;

    private static boolean isLongLived;

    private static volatile Optional<HomeOwner> homeOwner = Optional.empty();

    @Option(
            names = {"-V", "--version"},
            description = "Show the version.")
    boolean version;

    @Spec
    CommandSpec spec;

    private final Surroundings surroundings;

    private Main(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    public static void main(String[] given) {
        List<String> arguments = Ability.POSIX_PROGRAMS.isAvailable() ? List.of(given) : argumentsOnWindows(given);
        if (arguments.contains("--json")) LogLines.asJson();
        ownsProcess = true;
        Farewell.prepare();
        int status = run(Surroundings.ofProcess(new Fileswarm()), arguments);
        homeOwner.ifPresent(HomeOwner::handBack);
        Farewell.isOver();
        if (status != ExitStatus.OK.code()) System.exit(status);
        // Returning is cheaper than System.exit, which opens every jar on the class path to look for a logger.
        Thread.ofPlatform().name("exit").daemon().start(Main::exitAfterDelay);
    }

    private static List<String> argumentsOnWindows(String[] given) {
        return new PathExpansion(
                        Path.of(System.getProperty("user.home")), Path.of("").toAbsolutePath())
                .expandWildcards(WindowsArguments.of(given, System.getenv()));
    }

    /** Ends the process if a leftover thread keeps it alive after {@code main} has returned. */
    private static void exitAfterDelay() {
        LockSupport.parkNanos(EXIT_DELAY_NANOS);
        System.exit(ExitStatus.OK.code());
    }

    static int run(Surroundings surroundings, List<String> arguments) {
        if (arguments.equals(List.of("--version")) || arguments.equals(List.of("-V"))) {
            printVersion(surroundings, false);
            return ExitStatus.OK.code();
        }
        Optional<JoinThen> two = JoinThen.split(arguments, surroundings.environment());
        return two.isEmpty() ? execute(surroundings, arguments) : run(surroundings, two.get());
    }

    /** The command that follows is read before the tracker is joined: where it is wrong, nothing has changed. */
    private static int run(Surroundings surroundings, JoinThen two) {
        CommandLine following = commandLine(surroundings, two.then()).setExecutionStrategy(parsed -> {
            requireSupported(parsed);
            return ExitStatus.OK.code();
        });
        int status = following.execute(two.then().toArray(String[]::new));
        if (status != ExitStatus.OK.code()) return status;
        List<String> join = new ArrayList<>(two.joinWith(following.getCommand()));
        if (AutoJoin.runsAgent(following.getParseResult())) join.add(JoinThen.WAIT_OPTION);
        status = execute(surroundings, join);
        return status == ExitStatus.OK.code() ? run(surroundings, two.then()) : status;
    }

    /** The whole command line, for help and for tests of what it describes. */
    static CommandLine commandLine(Surroundings surroundings, List<String> arguments) {
        Main main = new Main(surroundings);
        CommandLine commandLine = new CommandLine(main);
        Commands.ALL.addTo(commandLine, new Invocation(surroundings, main), arguments);
        HelpText.install(commandLine, Screen.ofOut(surroundings));
        ErrorPrinter errors = new ErrorPrinter(surroundings, main, arguments);
        return commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, Arguments::path)
                .registerConverter(Integer.class, Arguments::number)
                .registerConverter(int.class, Arguments::number)
                .registerConverter(Long.class, Arguments::longNumber)
                .setOut(new java.io.PrintWriter(surroundings.out(), true))
                .setErr(new java.io.PrintWriter(surroundings.err(), true))
                .setAbbreviatedOptionsAllowed(false)
                .setExpandAtFiles(false) // names and texts may begin with @
                .setExecutionStrategy(parsed -> run(parsed, main, surroundings))
                .setParameterExceptionHandler(errors::usage)
                .setExecutionExceptionHandler((failure, command, result) -> errors.failure(failure));
    }

    /** {@code --help} is answered by picocli itself, as text; it asks the innermost command that has the option. */
    private static int run(CommandLine.ParseResult parsed, GlobalOptions options, Surroundings surroundings) {
        Optional<CommandLine> explained = parsed.asCommandLineList().stream()
                .filter(CommandLine::isUsageHelpRequested)
                .findFirst();
        if (explained.isEmpty()) requireSupported(parsed);
        if (options.system && explained.isEmpty() && SystemAccount.runs(parsed))
            return SystemAccount.execute(parsed, options, surroundings);
        if (ownsProcess && homeOwner.isEmpty()) homeOwner = HomeOwner.find(surroundings, options);
        if (explained.isEmpty() && WriterJob.runs(parsed, surroundings))
            return WriterJob.execute(parsed, options, surroundings);
        Optional<Integer> onVolume =
                explained.isEmpty() ? VolumeHome.execute(parsed, options, surroundings) : Optional.empty();
        if (onVolume.isPresent()) return onVolume.get();
        if (ownsProcess && explained.isEmpty()) prepareIfLongLived(parsed, options, surroundings);
        int joined = explained.isEmpty() ? AutoJoin.before(parsed, options, surroundings) : ExitStatus.OK.code();
        if (joined != ExitStatus.OK.code()) return joined;
        if (ownsProcess && AutoJoin.runsAgent(parsed)) exitOnFatalErrors(options.json);
        if (!options.json || explained.isEmpty()) return new CommandLine.RunLast().execute(parsed);
        HelpJson.print(explained.get(), surroundings.out());
        return ExitStatus.OK.code();
    }

    /** Refuses a feature that Windows lacks, before a join or an agent changes anything. */
    private static void requireSupported(CommandLine.ParseResult parsed) {
        if (Ability.SUBSCRIPTIONS.isAvailable() || !parsed.hasSubcommand()) return;
        String command = parsed.subcommand().commandSpec().name();
        GlobalOptions options = parsed.commandSpec().commandLine().getCommand();
        CommandFailure refusal;
        if (options.system)
            refusal = new CommandFailure(
                    ErrorCode.UNSUPPORTED_SYSTEM,
                    "the system service is not available on Windows",
                    Advice.of("start your own agent at each login: ").command("service install"));
        else if (command.equals("subscribe") || command.equals("attach"))
            refusal = CommandFailure.ofAgent(Subscriptions.unsupported(command));
        else return;
        throw new CommandLine.ExecutionException(parsed.commandSpec().commandLine(), refusal.toString(), refusal);
    }

    /** Acts once in a process. A shell keeps its streams, because the answers of its commands must not be dropped. */
    private static synchronized void prepareIfLongLived(
            CommandLine.ParseResult parsed, GlobalOptions options, Surroundings surroundings) {
        if (isLongLived || !parsed.hasSubcommand()) return;
        String command = parsed.subcommand().commandSpec().name();
        boolean isService = command.equals("attach") || AutoJoin.runsAgent(parsed);
        isLongLived = isService || command.equals("shell");
        if (isLongLived) OrphanReaper.startIfFirstProcess();
        if (isService) ServiceOutput.install(surroundings, options);
    }

    private static void exitOnFatalErrors(boolean asJson) {
        String message = FatalErrors.OUT_OF_MEMORY;
        FatalErrors.install(
                ExitStatus.FAILED.code(), asJson ? JsonLine.of("warning", Map.of("message", message)) : message);
    }

    /** Runs a command; a person who has nothing set up yet is asked for it, and the command runs again. */
    private static int execute(Surroundings surroundings, List<String> arguments) {
        String[] words = arguments.toArray(String[]::new);
        CommandLine commandLine = commandLine(surroundings, arguments);
        CommandLine.IExecutionExceptionHandler asFailure = commandLine.getExecutionExceptionHandler();
        FirstRun firstRun = new FirstRun(surroundings, commandLine.getCommand());
        commandLine.setExecutionExceptionHandler(
                (failure, command, result) -> firstRun.canMend(failure) && firstRun.ask(failure.getMessage())
                        ? commandLine(surroundings, arguments).execute(words)
                        : asFailure.handleExecutionException(failure, command, result));
        ErrorPrinter errors = new ErrorPrinter(surroundings, commandLine.getCommand(), arguments);
        return written(surroundings, commandLine.execute(words), errors);
    }

    /** Runs what remains of a warm command whose agent has exited, or reports that it cannot continue. */
    static int resume(Surroundings surroundings, List<String> arguments, LostAgentException lost) {
        CommandLine commandLine = commandLine(surroundings, arguments);
        ErrorPrinter errors = new ErrorPrinter(surroundings, commandLine.getCommand(), arguments);
        commandLine.setExecutionStrategy(parsed -> {
            try {
                Command command = parsed.asCommandLineList().getLast().getCommand();
                String checkpoint = lost.checkpoint()
                        .orElseThrow(() -> command.explain(new AgentEndedException("the agent exited", lost)));
                if (checkpoint.equals(Program.FINISHED)) return ExitStatus.OK.code();
                Command rest = ((Resumable) command).remainderAfter(checkpoint);
                rest.attach(new Invocation(surroundings, commandLine.getCommand()));
                return rest.call();
            } catch (Exception e) {
                return errors.failure(e);
            }
        });
        return written(surroundings, commandLine.execute(arguments.toArray(String[]::new)), errors);
    }

    /** An answer that did not get out is no success, whatever the command did. */
    private static int written(Surroundings surroundings, int status, ErrorPrinter errors) {
        if (status != ExitStatus.OK.code() || !surroundings.out().checkError()) return status;
        return errors.failure(ProcessOutput.notWritten(surroundings.out()));
    }

    private static void printVersion(Surroundings surroundings, boolean asJson) {
        surroundings
                .out()
                .println(
                        asJson
                                ? JsonLine.of("result", Map.of("version", Program.version()))
                                : "fileswarm " + Program.version());
    }

    /** No command given. A terminal gets the overview before the error. */
    @Override
    public void run() {
        if (version) {
            printVersion(surroundings, json);
            return;
        }
        if (surroundings.errIsTerminal() && !json && !quiet) {
            surroundings.err().println(new Overview(spec, Screen.ofErr(surroundings)).brief());
        }
        throw CommandFailure.usage(
                "no command given", surroundings.errIsTerminal() ? Advice.NONE : Advice.ofCommand("help"));
    }
}
