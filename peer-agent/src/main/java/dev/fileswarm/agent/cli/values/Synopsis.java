package dev.fileswarm.agent.cli.values;

import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The one-line form of a command, such as {@code fileswarm who [options] [NAME]}. */
@NullMarked
public final class Synopsis {
    private Synopsis() {}

    /** The words that name a command, such as {@code who} or {@code admin ban}. */
    public static String name(CommandSpec command) {
        return command.qualifiedName().substring("fileswarm ".length());
    }

    public static String of(CommandSpec command) {
        StringBuilder line = new StringBuilder(command.qualifiedName());
        if (command.options().stream().anyMatch(option -> !option.inherited() && !option.hidden()))
            line.append(" [options]");
        command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .sorted(Comparator.comparing(PositionalParamSpec::index))
                .forEach(argument -> line.append(' ').append(of(argument)));
        return line.toString();
    }

    private static String of(PositionalParamSpec argument) {
        String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }
}
