package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.values.Synopsis;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the commands' annotations as the Markdown of docs/reference/commands.md. */
final class CommandReference {
    static final String REGENERATE = "mvn -pl peer-agent test -Dtest=CommandReferenceTest -Dreference=write";

    private static final String OPENING = """
            <!-- Generated from the commands. Do not edit; run: %s -->

            # Commands

            `fileswarm help COMMAND` prints the same text. See also the [conventions](command-line.md) of all commands, their
            [JSON output](json.md) and their [errors](errors.md).

            | Topic | Commands |
            |---|---|
            """.formatted(REGENERATE);

    private static final Pattern CODE_OR_PROSE = Pattern.compile("(?m)(^ .*\n)+|(^\\S.*\n)+");

    private final StringBuilder page = new StringBuilder(OPENING);

    private CommandReference() {}

    static String of(CommandSpec program) {
        CommandReference reference = new CommandReference();
        for (HelpTopic topic : HelpTopic.values()) {
            reference.row(
                    topic.summary(),
                    topic.commands(program).stream()
                            .map(command -> "[%1$s](#%1$s)".formatted(command.name()))
                            .collect(Collectors.joining(", ")));
        }
        reference.block("## Global options");
        reference.table("Option", program.options());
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
        table("Argument", command.positionalParameters());
        table("Option", command.options());
        footer(command);
    }

    /** As in the help, indented lines are kept as they are, and other lines are prose. */
    private void footer(CommandSpec command) {
        String footer = Stream.of(command.usageMessage().footer())
                .map(HelpPage::plain)
                .collect(Collectors.joining("\n", "", "\n"));
        CODE_OR_PROSE
                .matcher(footer)
                .results()
                .map(MatchResult::group)
                .forEach(lines ->
                        block(lines.startsWith(" ") ? "```\n" + lines.indent(-2) + "```" : prose(lines.strip())));
    }

    private void table(String title, List<? extends ArgSpec> arguments) {
        List<? extends ArgSpec> own = arguments.stream()
                .filter(argument -> !argument.hidden() && !argument.inherited())
                .toList();
        if (own.isEmpty()) return;
        block("| " + title + " | Meaning |\n|---|---|");
        for (ArgSpec argument : own) row("`" + label(argument) + "`", prose(HelpPage.plain(argument.description())));
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) return argument.paramLabel();
        return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    }

    private static String prose(String text) {
        return text.replaceAll("[*<\\[\\\\~]", "\\\\$0");
    }

    private void row(String left, String right) {
        page.append("| %s | %s |\n".formatted(left.replace("|", "\\|"), right.replace("|", "\\|")));
    }

    private void block(String text) {
        page.append('\n').append(text).append('\n');
    }
}
