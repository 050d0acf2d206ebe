package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.NearestWord;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.cli.values.Synopsis;
import dev.fileswarm.agent.cli.values.ValueWords;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what is wrong with a command line in this program's words rather than in picocli's. */
final class UsageFailures {
    private UsageFailures() {}

    /**
     * @param arguments the whole command line
     * @param help names the command that shows what may be given
     */
    static CommandFailure of(ParameterException exception, List<String> arguments, Advice help) {
        return switch (exception) {
            case UnmatchedArgumentException unmatched -> unmatched(unmatched, arguments, help);
            case MissingParameterException missing -> missing(missing, arguments, help);
            case OverwrittenOptionException twice ->
                failure(label(twice.getOverwritten()) + " was given more than once", null, help);
            case ParameterException wrong when wrong.getArgSpec() != null -> wrongValue(wrong, help);
            default -> failure("invalid command line", exception.getMessage(), help);
        };
    }

    private static CommandFailure unmatched(UnmatchedArgumentException unmatched, List<String> arguments, Advice help) {
        List<String> words = unmatched.getUnmatched();
        String first = words.isEmpty() ? "" : words.getFirst();
        if (first.isEmpty()) return empty("an argument", help);
        if (unmatched.isUnknownOption() && isBehindTheOptions(first, arguments))
            return failure(
                    "unexpected argument \"" + first + "\"",
                    "everything after -- is an argument",
                    Advice.of("put options before the --"));
        if (!unmatched.isUnknownOption())
            return failure(
                    "unexpected argument \"" + first + "\"",
                    usage(unmatched.getCommandLine()),
                    unmatched
                                    .getCommandLine()
                                    .getCommandSpec()
                                    .positionalParameters()
                                    .isEmpty()
                            ? help
                            : Advice.of("quote names that contain spaces, or see: ")
                                    .and(help));
        String option = first.split("=", 2)[0];
        List<String> known = options(unmatched.getCommandLine());
        String nearest = SharingGuess.isPreposition(option) && known.contains("--readers")
                ? "--readers"
                : NearestWord.to(option, known);
        return failure(
                "unknown option " + option + (nearest == null ? "" : "; did you mean " + nearest + "?"),
                actionsWith(option, unmatched.getCommandLine()),
                help);
    }

    /** Names the other actions of the same command that take the option; null if there are none. */
    private static String actionsWith(String option, CommandLine action) {
        CommandLine group = action.getParent();
        if (group == null || group.getParent() == null) return null;
        List<String> names = group.getSubcommands().values().stream()
                .filter(other -> options(other).contains(option))
                .map(CommandLine::getCommandName)
                .toList();
        return names.isEmpty() ? null : "it belongs to " + group.getCommandName() + " " + String.join(", ", names);
    }

    /** A {@code --} ends the options. */
    private static boolean isBehindTheOptions(String word, List<String> arguments) {
        int end = arguments.indexOf("--");
        return end >= 0 && !arguments.subList(0, end).contains(word);
    }

    private static CommandFailure empty(String what, Advice help) {
        return failure(what + " is empty", "a shell variable may be unset", help);
    }

    private static CommandFailure missing(MissingParameterException missing, List<String> arguments, Advice help) {
        List<ArgSpec> lacking = missing.getMissing();
        if (lacking.size() == 1 && lacking.getFirst() instanceof OptionSpec option) {
            boolean isLeftOut = option.required() && !arguments.contains(option.longestName());
            return failure(
                    isLeftOut
                            ? "missing option " + option.longestName() + " " + option.paramLabel()
                            : "missing " + option.paramLabel() + " after " + option.longestName(),
                    null,
                    help);
        }
        List<String> labels = lacking.stream().map(UsageFailures::label).toList();
        return failure(
                "missing " + Count.named(labels.size(), "argument") + " " + String.join(" and ", labels),
                missing.getCommandLine().getSubcommands().isEmpty()
                        ? usage(missing.getCommandLine())
                        : choices(lacking.getFirst()),
                help);
    }

    private static CommandFailure wrongValue(ParameterException wrong, Advice help) {
        ArgSpec argument = wrong.getArgSpec();
        String label = label(argument);
        if ("".equals(wrong.getValue())) return empty(label, help);
        if (argument.completionCandidates() != null && wrong.getValue() != null) {
            return failure("invalid value \"" + wrong.getValue() + "\" for " + label, choices(argument), help);
        }
        if (wrong.getCause() instanceof TypeConversionException unreadable) {

            String why = argument.paramLabel().equals(Seconds.LABEL)
                    ? "expected seconds, or a duration such as 90s or 10m"
                    : null;
            return failure(unreadable.getMessage() + " for " + label, why, help);
        }
        return failure("invalid use of " + label, wrong.getMessage(), help);
    }

    private static String choices(ArgSpec argument) {
        return "the choices are " + String.join(", ", ValueWords.of(argument));
    }

    private static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private static List<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .flatMap(option -> Stream.of(option.names()))
                .toList();
    }

    private static String usage(CommandLine command) {
        return command.getParent() == null ? null : "expected \"" + Synopsis.of(command.getCommandSpec()) + "\"";
    }

    private static CommandFailure failure(String message, String why, Advice whatToTry) {
        return new CommandFailure(
                ErrorCode.USAGE, Printable.of(message), why == null ? null : Printable.of(why), whatToTry);
    }
}
