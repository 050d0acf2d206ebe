package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.output.JsonLine;
import dev.fileswarm.agent.cli.values.Synopsis;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help as JSON lines: one for each command. */
public final class HelpJson {
    private static final String EXAMPLE = "  fileswarm ";

    private HelpJson() {}

    /** Prints one command, or, of the whole command line, all that there are. */
    public static void print(CommandLine shown, PrintStream out) {
        if (shown.getParent() != null) print(List.of(shown.getCommandSpec()), shown, out);
        else
            print(
                    shown.getSubcommands().values().stream()
                            .distinct()
                            .map(CommandLine::getCommandSpec)
                            .toList(),
                    shown,
                    out);
    }

    static void print(List<CommandSpec> commands, CommandLine shown, PrintStream out) {
        for (CommandSpec command : commands) out.println(JsonLine.of("command", fields(command)));
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("count", commands.size());
        result.put("options", options(shown.getCommandSpec().root().options()));
        out.println(JsonLine.of("result", result));
    }

    private static Map<String, Object> fields(CommandSpec command) {
        List<Map<String, Object>> arguments = new ArrayList<>();
        command.positionalParameters().forEach(argument -> arguments.add(argument(argument)));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", Synopsis.name(command));
        fields.put("about", HelpPage.plain(command.usageMessage().description()));
        fields.put("arguments", arguments);
        fields.put("options", options(CommandGroup.options(command)));
        fields.put("examples", examples(command));
        if (!command.subcommands().isEmpty())
            fields.put(
                    "actions",
                    CommandGroup.withActions(command)
                            .skip(1)
                            .map(HelpJson::fields)
                            .toList());
        return fields;
    }

    private static Map<String, Object> argument(ArgSpec argument) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("value", argument.paramLabel());
        fields.put("about", HelpPage.plain(argument.description()));
        fields.put("required", argument.arity().min() > 0);
        fields.put("several", argument.arity().max() > 1);
        return fields;
    }

    private static List<Map<String, Object>> options(Collection<OptionSpec> options) {
        return options.stream()
                .filter(option -> !option.hidden() && !option.inherited())
                .map(HelpJson::option)
                .toList();
    }

    private static Map<String, Object> option(OptionSpec option) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("names", List.of(option.names()));
        fields.put("value", option.arity().max() == 0 ? null : option.paramLabel());
        fields.put("about", HelpPage.plain(option.description()));
        return fields;
    }

    private static List<String> examples(CommandSpec command) {
        return HelpText.examples(command).stream()
                .filter(line -> line.startsWith(EXAMPLE))
                .map(String::strip)
                .toList();
    }
}
