package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.values.Synopsis;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the commands' annotations as the Markdown of docs/reference/commands.md. */
final class CommandReference {
    static final String REGENERATE = "mvn -pl peer-agent test -Dtest=CommandReferenceTest -Dreference=write";

    private static final String OPENING = """
            <!-- Generated from the commands. Do not edit; run: %s -->

            # Commands

            `fileswarm help COMMAND [ACTION]` adds notes and examples. See also the [conventions](command-line.md) of all commands, their
            [JSON output](json.md) and their [errors](errors.md).

            | Topic | Commands |
            |---|---|
            """.formatted(REGENERATE);

    private final StringBuilder page = new StringBuilder(OPENING);

    /** The first command that has each option, by the option's label and meaning. */
    private final Map<List<String>, String> firstCommands = new HashMap<>();

    private CommandReference() {}

    static String of(CommandSpec program) {
        CommandReference reference = new CommandReference();
        for (HelpTopic topic : HelpTopic.values()) {
            reference.row(
                    topic.summary(),
                    topic.commands(program).stream()
                            .map(command -> link(command.name()))
                            .collect(Collectors.joining(", ")));
        }
        reference.block("## Global options");
        reference.table(own(program.options()));
        for (HelpTopic topic : HelpTopic.values()) {
            reference.block("## " + topic.summary());
            topic.commands(program).forEach(reference::command);
        }
        return reference.page.toString();
    }

    private void command(CommandSpec command) {
        block("### " + command.name());
        block(prose(HelpPage.plain(command.usageMessage().description())) + ".");
        if (LauncherWord.of(command.name()).isEmpty()) block("Usage: `" + Synopsis.of(command) + "`");
        for (String alias : command.aliases()) block("Alias: `" + alias + "`");
        List<ArgSpec> described = new ArrayList<>();
        if (command.subcommands().isEmpty()) described.addAll(own(command.positionalParameters()));
        else block("| Action | Argument | Meaning |\n|---|---|---|");
        CommandGroup.withActions(command).skip(1).forEach(this::action);
        Map<String, List<String>> repeated = new LinkedHashMap<>();
        for (OptionSpec option : own(command.options())) {
            String first = firstCommands.putIfAbsent(List.of(label(option), meaning(option)), command.name());
            if (first == null) described.add(option);
            else repeated.computeIfAbsent(first, _ -> new ArrayList<>()).add("`" + option.longestName() + "`");
        }
        table(described);
        repeated.forEach(
                (first, names) -> block("Options as for " + link(first) + ": " + String.join(", ", names) + "."));
    }

    private void action(CommandSpec action) {
        String usage = Synopsis.of(action).replace(action.parent().qualifiedName() + " ", "");
        String about = prose(HelpPage.plain(action.usageMessage().description()));
        row("`" + usage.replace(" [options]", "") + "`", "", about + ".");
        Map<String, List<String>> repeated = new LinkedHashMap<>();
        for (ArgSpec operand : action.positionalParameters()) row("", "`" + label(operand) + "`", meaning(operand));
        for (OptionSpec option : own(action.options())) {
            String first = firstCommands.get(List.of(label(option), meaning(option)));
            if (first == null) row("", "`" + label(option) + "`", meaning(option));
            else repeated.computeIfAbsent(first, _ -> new ArrayList<>()).add("`" + option.longestName() + "`");
        }
        repeated.forEach((first, names) -> row("", String.join(", ", names), "As for " + link(first) + "."));
    }

    private static <T extends ArgSpec> List<T> own(List<T> arguments) {
        return arguments.stream()
                .filter(argument -> !argument.hidden() && !argument.inherited())
                .toList();
    }

    private void table(List<? extends ArgSpec> arguments) {
        if (arguments.isEmpty()) return;
        block("| Argument | Meaning |\n|---|---|");
        for (ArgSpec argument : arguments) row("`" + label(argument) + "`", meaning(argument));
    }

    private static String meaning(ArgSpec argument) {
        return prose(HelpPage.plain(argument.description()));
    }

    private static String link(String command) {
        return "[%1$s](#%1$s)".formatted(command);
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) return argument.paramLabel();
        return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    }

    private static String prose(String text) {
        return text.replaceAll("[*<\\[\\\\~]", "\\\\$0");
    }

    private void row(String... cells) {
        for (String cell : cells) page.append("| " + cell.replace("|", "\\|") + " ");
        page.append("|\n");
    }

    private void block(String text) {
        page.append('\n').append(text).append('\n');
    }
}
