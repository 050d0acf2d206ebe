package dev.fileswarm.agent.cli.values;

import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The one-line form of a command, such as {@code fileswarm who [options] [NAME]}. */
@NullMarked
public final class Synopsis {
    private Synopsis() {}

    public static String of(CommandSpec command) {
        StringBuilder line = new StringBuilder("fileswarm " + command.name());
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
