package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.values.Synopsis;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The help of one command, from its picocli annotations. In the footer, indented lines are printed as they are, and
 * other lines are joined into paragraphs.
 */
@NullMarked
public final class HelpText {
    private static final String SECTION = "fileswarm";
    private static final String EXAMPLES = "Examples:";

    private final CommandSpec command;
    private final HelpPage page;

    private HelpText(CommandSpec command, Screen screen) {
        this.command = command;
        this.page = new HelpPage(screen);
    }

    /** Replaces picocli's layout for the program and the commands that have been added to it. */
    public static void install(CommandLine program, Screen screen) {
        program.setHelpSectionKeys(List.of(SECTION));
        program.setHelpSectionMap(Map.of(SECTION, help -> of(help.commandSpec(), screen)));
    }

    private static String of(CommandSpec command, Screen screen) {
        if (command.parent() != null) return new HelpText(command, screen).render();
        Overview overview = new Overview(command, screen);
        return screen.isTerminal() ? overview.brief() : overview.full();
    }

    private String render() {
        for (String line : command.usageMessage().description()) page.paragraph(HelpPage.plain(line));
        page.blank();
        page.field("Usage", Synopsis.of(command));
        if (command.aliases().length > 0) page.field("Alias", String.join(", ", command.aliases()));
        addProse(footer(command).takeWhile(line -> !line.equals(EXAMPLES)).toList().reversed().stream()
                .dropWhile(String::isEmpty)
                .toList()
                .reversed());
        if (command.subcommands().isEmpty()) addArguments();
        else addActions();
        addOptions();
        page.heading("Examples");
        addProse(examples(command));
        return page.toString();
    }

    static List<String> examples(CommandSpec command) {
        if (command.parent().userObject() instanceof CommandGroup)
            return examples(command.parent()).stream()
                    .filter(line -> (line + " ").contains(" " + Synopsis.name(command) + " "))
                    .toList();
        return footer(command).dropWhile(line -> !line.equals(EXAMPLES)).skip(1).toList();
    }

    private static Stream<String> footer(CommandSpec command) {
        return Stream.of(command.usageMessage().footer()).map(HelpPage::plain);
    }

    private void addActions() {
        SequencedMap<String, String> actions = new LinkedHashMap<>();
        CommandGroup.withActions(command)
                .skip(1)
                .forEach(action -> actions.put(
                        action.name(), HelpPage.plain(action.usageMessage().description())));
        page.heading("Actions (each has its own --help)");
        page.list(actions);
    }

    private boolean isGlobal(OptionSpec option) {
        return option.inherited() && command.root().findOption(option.longestName()) != null;
    }

    private void addArguments() {
        SequencedMap<String, String> arguments = new LinkedHashMap<>();
        command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .forEach(argument -> arguments.put(argument.paramLabel(), HelpPage.plain(argument.description())));
        if (arguments.isEmpty()) return;
        page.heading("Arguments");
        page.list(arguments);
    }

    private void addOptions() {
        optionsByHeading().forEach((heading, options) -> {
            page.heading(heading);
            page.options(options);
        });
        Optional<LauncherWord> otherProgram = LauncherWord.of(Synopsis.name(command));
        if (otherProgram.isPresent()) {
            if (otherProgram.get().options().equals(List.of("--help"))) return;
            page.blank();
            page.field(
                    "Options",
                    Advice.of("run \"")
                            .command(command.name() + " --help")
                            .and("\" without global options")
                            .text());
            return;
        }
        List<String> global = command.options().stream()
                .filter(this::isGlobal)
                .map(OptionSpec::longestName)
                .toList();
        page.blank();
        page.field("Global options", String.join(", ", global));
    }

    private SequencedMap<String, List<OptionSpec>> optionsByHeading() {
        List<OptionSpec> common = new ArrayList<>(command.options());
        common.removeIf(option -> option.hidden() || isGlobal(option));
        SequencedMap<String, List<OptionSpec>> groups = new LinkedHashMap<>();
        if (command.userObject() instanceof Command annotated) {
            for (OptionGroup group : annotated.getClass().getAnnotationsByType(OptionGroup.class)) {
                List<OptionSpec> options = Stream.of(group.options().split(" "))
                        .map(name -> Objects.requireNonNull(command.findOption(name), name))
                        .toList();
                groups.put(group.title(), options);
                common.removeAll(options);
            }
        }
        if (!common.isEmpty()) groups.putFirst("Options", common);
        return groups;
    }

    private void addProse(List<String> lines) {
        List<String> paragraph = new ArrayList<>();
        for (String line : lines) {
            if (line.isEmpty() || line.startsWith(" ")) {
                flush(paragraph);
                page.verbatim(line);
            } else {
                paragraph.add(line);
            }
        }
        flush(paragraph);
    }

    private void flush(List<String> paragraph) {
        if (!paragraph.isEmpty()) page.paragraph(String.join(" ", paragraph));
        paragraph.clear();
    }
}
