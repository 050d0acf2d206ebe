package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.AdviceRenderer;
import dev.fileswarm.agent.cli.output.ErrorLines;
import dev.fileswarm.agent.cli.output.JsonLine;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.Synopsis;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says on stderr what went wrong, why, and what to try; as JSON when that was asked for. */
public final class ErrorPrinter {
    private final Surroundings surroundings;
    private final GlobalOptions options;
    private final List<String> arguments;

    public ErrorPrinter(Surroundings surroundings, GlobalOptions options, List<String> arguments) {
        this.surroundings = surroundings;
        this.options = options;
        this.arguments = arguments;
    }

    public int failure(Exception exception) {
        // whatever went wrong, nobody reads it: the answer's reader, such as head, has gone
        if (ProcessOutput.isReaderGone(surroundings.out())) return ExitStatus.READER_GONE.code();
        Output.of(surroundings, options).progress(""); // an error does not stand behind what was drawn
        return print(UnwritableHome.advise(Failures.of(exception, surroundings, options), surroundings, options));
    }

    /** The command line itself was wrong. */
    public int usage(ParameterException exception, String[] ignored) {
        CommandLine command = exception.getCommandLine();
        boolean isRoot = command.getParent() == null;
        if (isRoot && exception instanceof UnmatchedArgumentException) {
            String word = GlobalOptions.commandWord(arguments);
            if (word != null && !surroundings.program().commands().contains(word)) {
                return print(
                        UnknownCommand.of(arguments.subList(arguments.indexOf(word), arguments.size()), surroundings));
            }
        }
        Advice help = Advice.ofCommand(isRoot ? "help" : "help " + Synopsis.name(command.getCommandSpec()));
        return print(UsageFailures.of(exception, arguments, help));
    }

    private int print(CommandFailure failure) {
        // A command line that could not be parsed may not have got as far as --json.
        if (options.json || arguments.contains("--json")) printJson(failure);
        else printText(failure);
        surroundings.err().flush();
        return failure.status().code();
    }

    private void printText(CommandFailure failure) {
        surroundings.out().flush();
        ErrorLines.print(
                surroundings.err(),
                Screen.ofErr(surroundings),
                failure.getMessage(),
                failure.why(),
                whatToTry(failure));
    }

    private String whatToTry(CommandFailure failure) {
        return new AdviceRenderer(surroundings, options).renderIfAny(failure.whatToTry());
    }

    private void printJson(CommandFailure failure) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("code", failure.code());
        fields.put("message", failure.getMessage());
        if (failure.why() != null) fields.put("why", failure.why());
        if (!failure.whatToTry().isEmpty()) fields.put("try", whatToTry(failure));
        fields.put("exitStatus", failure.status().code());
        surroundings.err().println(JsonLine.of("error", fields));
    }
}
