package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.values.ValueWords;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What may stand where in a command line, as the commands say of themselves; all of it sorted. */
final class CompletionWords {
    /** The labels of parameters that a file or folder may stand for, such as {@code REF|FILE}. */
    private static final String PATH_LABEL = "(.*\\|)?(FILE|DIR|FOLDER|PATH|COMMAND)(\\|.*)?";

    /** Includes the actions, with names such as {@code admin/ban}. */
    private final Map<String, CommandSpec> commands = new TreeMap<>();

    private final CommandSpec top;

    CompletionWords(CommandLine commandLine) {
        this.top = commandLine.getCommandSpec();
        commandLine.getSubcommands().forEach((name, command) -> {
            commands.put(name, command.getCommandSpec());
            command.getSubcommands()
                    .forEach((word, action) -> commands.put(name + "/" + word, action.getCommandSpec()));
        });
    }

    Collection<String> commands() {
        return new TreeSet<>(top.subcommands().keySet());
    }

    Collection<String> actions() {
        return commands.keySet().stream().filter(name -> name.contains("/")).toList();
    }

    Collection<String> topics() {
        return Stream.of(HelpTopic.values()).map(HelpTopic::word).sorted().toList();
    }

    String about(String command) {
        return String.join(" ", commands.get(command).usageMessage().description());
    }

    /** Options that may stand before the command. */
    Collection<String> globalOptions() {
        return names(top.options());
    }

    Map<String, Collection<String>> optionsByCommand() {
        Map<String, Collection<String>> options = new TreeMap<>();
        commands.forEach((name, command) -> {
            Optional<LauncherWord> other = LauncherWord.of(name);
            options.put(name, other.isPresent() ? other.get().options() : names(CommandGroup.options(command)));
        });
        return options;
    }

    /** Options that a folder follows. */
    Collection<String> folderOptions() {
        return optionsWith(option -> option.paramLabel().equals("DIR"));
    }

    /** Options that one of a few words follows. */
    Map<String, Collection<String>> valuesByOption() {
        Map<String, Collection<String>> values = new TreeMap<>();
        valued().filter(option -> !ValueWords.of(option).isEmpty())
                .forEach(option -> values.put(option.longestName(), ValueWords.of(option)));
        return values;
    }

    /** Options that something follows which only the person knows. */
    Collection<String> openOptions() {
        return optionsWith(option ->
                !option.paramLabel().equals("DIR") && ValueWords.of(option).isEmpty());
    }

    /** Commands that one of a few words may follow. */
    Map<String, Collection<String>> firstWordsByCommand() {
        Map<String, Collection<String>> words = new TreeMap<>();
        commands.forEach((name, command) -> command.positionalParameters().stream()
                .filter(parameter -> parameter.index().contains(0))
                .map(ValueWords::of)
                .filter(first -> !first.isEmpty())
                .forEach(first -> words.put(command.subcommands().isEmpty() ? name : name + "|help/" + name, first)));
        return words;
    }

    /** Commands that no file or folder follows. */
    Collection<String> withoutFiles() {
        return commands.entrySet().stream()
                .filter(command -> command.getValue().positionalParameters().stream()
                        .noneMatch(parameter -> parameter.paramLabel().matches(PATH_LABEL)))
                .map(Map.Entry::getKey)
                .toList();
    }

    Set<String> optionsWith(Predicate<OptionSpec> isMeant) {
        return valued().filter(isMeant).map(OptionSpec::longestName).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Leaves out a name that is a flag in another command, as {@code --wait} is. */
    private Stream<OptionSpec> valued() {
        return commands.values().stream()
                .flatMap(command -> command.options().stream())
                .filter(option -> !option.hidden())
                .collect(Collectors.groupingBy(OptionSpec::longestName))
                .values()
                .stream()
                .filter(namesakes ->
                        namesakes.stream().allMatch(option -> option.arity().min() > 0))
                .flatMap(Collection::stream);
    }

    private static Collection<String> names(Collection<OptionSpec> options) {
        return options.stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
