package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.shell.OldWords;
import dev.fileswarm.agent.cli.shell.ShellLine;
import dev.fileswarm.agent.cli.values.NearestWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The error for an unknown command, with the corrected command line if one can be guessed. */
@NullMarked
public final class UnknownCommand {
    private static final Advice LIST_COMMANDS = Advice.ofCommand("help");

    private UnknownCommand() {}

    /** For {@code fileswarm help WORD}. */
    public static CommandFailure ofHelpTopic(String word, Surroundings surroundings) {
        String nearest = OldWords.meaningOf(ShellLine.ofWords(List.of(word))) instanceof OldWords.Run old
                ? old.arguments().getFirst()
                : NearestWord.toCommand(word, surroundings.program().commandsAndLauncherWords());
        return nearest == null
                ? CommandFailure.usage(unknown(word), LIST_COMMANDS)
                : CommandFailure.usage(didYouMean(word, nearest), Advice.ofCommand("help " + nearest));
    }

    /** For a command line from its unknown word on. */
    static CommandFailure of(List<String> line, Surroundings surroundings) {
        List<String> words = GlobalOptions.withoutValueOptions(line); // advice adds them again
        String word = words.getFirst();
        Optional<Advice> choices =
                SharingGuess.adviceFor(words, surroundings.workingFolder()).or(() -> choicesFor(words));
        if (choices.isPresent()) {
            String command = choices.get().commands().getFirst().name();
            return CommandFailure.usage(didYouMean(word, command), choices.get());
        }
        return switch (OldWords.meaningOf(ShellLine.ofWords(words))) {
            case OldWords.Run old -> corrected(word, old.arguments());
            case OldWords.Explained explained -> CommandFailure.usage(Printable.of(explained.why()), LIST_COMMANDS);
            case null -> mistyped(words, surroundings);
        };
    }

    /** For other programs' words that can mean several commands here. */
    private static Optional<Advice> choicesFor(List<String> words) {
        String path =
                words.size() == 2 && !words.get(1).matches("-.*|.*(#|://).*") ? ShellWord.of(words.get(1)) : "PATH";
        return switch (words.getFirst().toLowerCase(Locale.ROOT)) {
            case "restore", "history", "undo" ->
                Optional.of(Advice.of("list its earlier states: ")
                        .command("versions " + path)
                        .and("; take back the last version: ")
                        .command("rollback NAME"));
            case "clone" ->
                words.size() == 3 && words.stream().noneMatch(word -> word.matches("-.*|.*(#|://).*"))
                        ? Optional.of(Advice.ofCommand(
                                "get " + ShellWord.of(words.get(1)) + " -o " + ShellWord.of(words.get(2))))
                        : Optional.empty();
            case "start" ->
                Optional.of(Advice.of("commands start the agent when they need it; start a tracker: ")
                        .command("tracker")
                        .and("; run the agent in this terminal: ")
                        .command("peer"));
            default -> Optional.empty();
        };
    }

    private static CommandFailure mistyped(List<String> words, Surroundings surroundings) {
        String nearest =
                NearestWord.toCommand(words.getFirst(), surroundings.program().commandsAndLauncherWords());
        if (nearest == null) return CommandFailure.usage(unknown(words.getFirst()), LIST_COMMANDS);
        List<String> meant = new ArrayList<>(words);
        meant.set(0, nearest);
        return corrected(words.getFirst(), meant);
    }

    private static CommandFailure corrected(String word, List<String> meant) {
        // A join link or a database URI holds a secret, and stderr often ends up in a log.
        boolean hasSecret = meant.stream().anyMatch(argument -> argument.contains("#") || argument.contains("://"));
        String line = hasSecret
                ? "help " + meant.getFirst()
                : meant.stream().map(ShellWord::of).collect(Collectors.joining(" "));
        return CommandFailure.usage(didYouMean(word, meant.getFirst()), Advice.ofCommand(line));
    }

    private static String didYouMean(String word, String command) {
        return unknown(word) + "; did you mean \"" + command + "\"?";
    }

    private static String unknown(String word) {
        return "unknown command \"" + Printable.excerpt(word) + "\"";
    }
}
