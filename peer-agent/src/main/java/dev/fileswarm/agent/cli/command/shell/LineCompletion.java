package dev.fileswarm.agent.cli.command.shell;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.command.people.PrivateCommand;
import dev.fileswarm.agent.cli.shell.OldWords;
import dev.fileswarm.agent.cli.shell.Shell;
import dev.fileswarm.agent.cli.shell.ShellCompletion;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.values.ValueWords;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Suggests commands, their options, names of peers, files of the network and files of this machine. */
final class LineCompletion implements ShellCompletion {
    private static final int MAX_FILES = 500;

    /** Commands whose files lie on this machine. */
    private static final Set<String> LOCAL_FILES = Set.of("offer", "id", "verify", "setdir", "seed");

    private final Invocation shell;
    private final Known known;
    private CommandLine commands;

    /** What is known of the network, from memory. */
    interface Known {
        List<String> fileNames();

        List<String> peerNames();
    }

    LineCompletion(Invocation shell, Known known) {
        this.shell = shell;
        this.known = known;
    }

    @Override
    public List<Suggestion> suggest(List<String> typed, String word) {
        if (typed.isEmpty()) return commandWords(word);
        List<String> before = new ArrayList<>(inWordsOfToday(typed));
        CommandSpec command = command(before.getFirst());
        int action = command == null ? -1 : CommandGroup.actionIndex(command, before.subList(1, before.size()));
        if (action >= 0 && !command.subcommands().isEmpty())
            command = CommandGroup.action(command, before.remove(action + 1)).orElse(null);
        if (command == null) return List.of();
        OptionSpec valued = optionWaiting(command, before.getLast());
        if (valued != null) return values(command, valued, word);
        if (word.startsWith("-")) return options(command);
        CommandSpec explained = action >= 0 && command.name().equals("help") ? command(before.get(action + 1)) : null;
        if (explained != null && before.size() == action + 2)
            return plain(List.copyOf(explained.subcommands().keySet()));
        ArgSpec positional = positional(command, before);
        return positional == null ? List.of() : values(command, positional, word);
    }

    /** Commands; an older program's words only where no command begins as what is typed. */
    private List<Suggestion> commandWords(String word) {
        List<Suggestion> suggestions = new ArrayList<>(List.of(new Suggestion("quit", "Exit the shell", true)));
        all().getSubcommands().forEach((name, command) -> {
            String about =
                    String.join(" ", command.getCommandSpec().usageMessage().description());
            if (!Shell.OUTSIDE.contains(name)) suggestions.add(new Suggestion(name, about, true));
        });
        if (suggestions.stream().anyMatch(own -> own.word().startsWith(word))) return suggestions;
        return OldWords.rows().stream()
                .filter(row -> !row.here().isEmpty())
                .map(row -> new Suggestion(row.word(), "Same as " + row.here(), true))
                .toList();
    }

    private CommandSpec command(String word) {
        CommandLine found = all().getSubcommands().get(word.toLowerCase(Locale.ROOT));
        return found == null ? null : found.getCommandSpec();
    }

    /** An older program's word is replaced by what it is here: "startprivate" by "private start". */
    private List<String> inWordsOfToday(List<String> typed) {
        String word = typed.getFirst();
        if (command(word) != null) return typed;
        List<String> words = OldWords.rows().stream()
                .filter(row -> row.word().equalsIgnoreCase(word) && !row.here().isEmpty())
                .findFirst()
                .map(row -> Stream.of(row.here().split(" "))
                        .takeWhile(part -> part.equals(part.toLowerCase(Locale.ROOT)))
                        .toList())
                .orElse(List.of(word));
        return Stream.concat(words.stream(), typed.stream().skip(1)).toList();
    }

    private static OptionSpec optionWaiting(CommandSpec command, String previous) {
        return CommandGroup.options(command).stream()
                .filter(option ->
                        option.arity().min() > 0 && List.of(option.names()).contains(previous))
                .findFirst()
                .orElse(null);
    }

    private static List<Suggestion> options(CommandSpec command) {
        return CommandGroup.options(command).stream()
                .filter(option -> !option.hidden())
                .map(option -> new Suggestion(option.longestName(), String.join(" ", option.description()), true))
                .toList();
    }

    /** The parameter that the next word is; the last one where it takes any number. */
    private static ArgSpec positional(CommandSpec command, List<String> before) {
        int index = 0;
        for (int i = 1; i < before.size(); i++) {
            boolean isValue = optionWaiting(command, before.get(i - 1)) != null;
            if (!isValue && !before.get(i).startsWith("-")) index++;
        }
        PositionalParamSpec found = null;
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            if (parameter.index().contains(index)) found = parameter;
        }
        return found;
    }

    private List<Suggestion> values(CommandSpec command, ArgSpec argument, String word) {
        List<String> words = ValueWords.of(argument);
        String label = argument.paramLabel();
        if (!words.isEmpty()) return plain(label.equals(PrivateCommand.WORDS) ? withPeers(words) : words);
        boolean isLocal = LOCAL_FILES.contains(command.name()) && !label.equals("FILE|ID");
        return switch (label) {
            case "FILE", "FILE|ID" -> isLocal ? localFiles(word, false) : plain(known.fileNames());
            case "DIR" -> localFiles(word, true);
            case "NAME", "MACHINE" -> plain(known.peerNames());
            case "COMMAND" -> plain(List.copyOf(shell.surroundings().program().commandsAndLauncherWords()));
            default -> List.of();
        };
    }

    /** {@code private bob TEXT} says something, too. */
    private List<String> withPeers(List<String> words) {
        return Stream.concat(words.stream(), known.peerNames().stream()).toList();
    }

    private static List<Suggestion> plain(List<String> words) {
        return words.stream().map(word -> new Suggestion(word, "", true)).toList();
    }

    private List<Suggestion> localFiles(String word, boolean foldersOnly) {
        int slash = Math.max(word.lastIndexOf('/'), word.lastIndexOf(File.separatorChar));
        String folder = word.substring(0, slash + 1);
        try {
            Path listed = shell.surroundings().resolve(Arguments.path(folder.isEmpty() ? "." : folder));
            try (Stream<Path> files = Files.list(listed)) {
                return files.filter(file -> !foldersOnly || Files.isDirectory(file))
                        .filter(file -> !file.getFileName().toString().startsWith("."))
                        .limit(MAX_FILES)
                        .map(file -> file(folder, file))
                        .toList();
            }
        } catch (IOException | RuntimeException e) {
            return List.of(); // nothing there, or nothing that may be read
        }
    }

    private static Suggestion file(String folder, Path file) {
        boolean isFolder = Files.isDirectory(file);
        return new Suggestion(folder + file.getFileName() + (isFolder ? "/" : ""), "", !isFolder);
    }

    private CommandLine all() {
        if (commands == null) commands = shell.surroundings().program().commandLine(shell.surroundings(), List.of());
        return commands;
    }
}
