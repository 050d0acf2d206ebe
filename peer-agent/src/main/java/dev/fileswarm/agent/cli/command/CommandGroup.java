package dev.fileswarm.agent.cli.command;

import dev.fileswarm.agent.cli.process.ExitStatus;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * A command whose subcommands, its actions, do the work. An action's options may stand before its name, and its help shows the
 * group's examples that name it.
 */
@NullMarked
public abstract class CommandGroup extends Command {
    /** Not in the annotation, because every start reads that, and would load these classes. */
    public abstract List<Command> actions();

    protected Optional<String> defaultAction() {
        return Optional.empty();
    }

    @Override
    protected final ExitStatus run() {
        throw new IllegalStateException("the parser has chosen no action");
    }

    /** Call it once the actions are added. The arguments that it declares only serve help, completion and errors. */
    public final void configure(CommandSpec group) {
        List<String> names = List.copyOf(group.subcommands().keySet());
        group.addPositional(PositionalParamSpec.builder()
                .index("0")
                .arity(defaultAction().isEmpty() ? "1" : "0..1")
                .paramLabel("ACTION")
                .description(String.join(", ", names).replaceFirst(", (\\w+)$", " or $1."))
                .completionCandidates(names)
                .build());
        if (withActions(group)
                .skip(1)
                .anyMatch(action -> !action.positionalParameters().isEmpty()))
            group.addPositional(PositionalParamSpec.builder()
                    .index("1..*")
                    .arity("0..*")
                    .type(String[].class)
                    .paramLabel("ARG")
                    .description("The action's arguments.")
                    .build());
        group.preprocessor((stack, _, _, _) -> {
            putActionFirst(group, stack.reversed());
            return false;
        });
    }

    private void putActionFirst(CommandSpec group, List<String> words) {
        ArgSpec argument = group.positionalParameters().getFirst();
        int index = actionIndex(group, words);
        if (index < 0
                && (group.root().commandLine().isUsageHelpRequested()
                        || words.stream()
                                .takeWhile(word -> !word.equals("--"))
                                .anyMatch(word -> word.matches("--help(=true)?|-q?hq?")))) return;
        String name = index >= 0
                ? words.remove(index)
                : defaultAction()
                        .orElseThrow(() -> new MissingParameterException(group.commandLine(), argument, "no action"));
        CommandSpec action = action(group, name)
                .orElseThrow(() -> new ParameterException(group.commandLine(), "unknown action", argument, name));
        // Scripts may pass another action's flag if they switch it off.
        for (OptionSpec option : options(group)) {
            if (option.arity().max() == 0 && action.findOption(option.longestName()) == null)
                words.removeIf((option.longestName() + "=false")::equalsIgnoreCase);
        }
        words.addFirst(action.name());
    }

    /** The index of the first word that is neither an option nor an option's value, or -1. */
    public static int actionIndex(CommandSpec group, List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (!word.startsWith("-")) return i;
            if (options(group).stream()
                    .anyMatch(option ->
                            option.longestName().equals(word) && option.arity().min() > 0)) i++;
        }
        return -1;
    }

    public static Optional<CommandSpec> action(CommandSpec group, String name) {
        return Optional.ofNullable(group.subcommands().get(name.toLowerCase(Locale.ROOT)))
                .map(CommandLine::getCommandSpec);
    }

    /** Any command, followed by its actions. */
    public static Stream<CommandSpec> withActions(CommandSpec command) {
        return Stream.concat(
                Stream.of(command), command.subcommands().values().stream().map(CommandLine::getCommandSpec));
    }

    /** The options of any command and of its actions: the first of each name. */
    public static Collection<OptionSpec> options(CommandSpec command) {
        Map<String, OptionSpec> byName = new LinkedHashMap<>();
        withActions(command)
                .flatMap(one -> one.options().stream())
                .forEach(option -> byName.putIfAbsent(option.longestName(), option));
        return byName.values();
    }
}
