package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.platform.names.PathNames;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Advises on other programs' words for sharing, such as {@code send}. A line that may name a recipient never gets a public command. */
@NullMarked
final class SharingGuess {
    private static final Set<String> SENDING = Set.of("send", "share", "give", "upload", "cp", "copy", "scp");
    private static final Set<String> SYNCING = Set.of("rsync", "watch");
    private static final Pattern PREPOSITION = Pattern.compile("(--)?(to|with|for|readers)");

    private final List<String> files = new ArrayList<>();
    private final List<String> folders = new ArrayList<>();
    private final List<String> readers = new ArrayList<>();
    private boolean mayHaveRecipient;

    private SharingGuess(List<String> arguments, Path workingFolder) {
        boolean followsPreposition = false;
        for (String argument :
                arguments.stream().flatMap(SharingGuess::splitOption).toList()) {
            if (followsPreposition || !addPath(argument, workingFolder)) {
                mayHaveRecipient = true;
                followsPreposition = addOther(argument, followsPreposition);
            }
        }
    }

    /** Empty unless the line starts with such a word. */
    static Optional<Advice> adviceFor(List<String> words, Path workingFolder) {
        String verb = words.getFirst().toLowerCase(Locale.ROOT);
        if (!SENDING.contains(verb) && !SYNCING.contains(verb)) return Optional.empty();
        SharingGuess guess = new SharingGuess(words.subList(1, words.size()), workingFolder);
        return Optional.of(SYNCING.contains(verb) ? guess.howToSync() : guess.howToSend());
    }

    /** Whether a recipient follows this word. */
    static boolean isPreposition(String word) {
        return PREPOSITION.matcher(word).matches();
    }

    private static Stream<String> splitOption(String argument) {
        return argument.startsWith("--") ? Stream.of(argument.split("=", 2)) : Stream.of(argument);
    }

    private boolean addPath(String argument, Path workingFolder) {
        try {
            Path path = workingFolder.resolve(PathNames.current().parse(argument));
            // After a file, a folder is a destination, or has a recipient's name.
            boolean isFolder = Files.isDirectory(path) && !argument.isEmpty() && files.isEmpty() && folders.isEmpty();
            if (!isFolder && !Files.isRegularFile(path)) return false;
            (isFolder ? folders : files).add(ShellWord.of(argument.startsWith("-") ? "./" + argument : argument));
            return true;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Returns whether the argument is a preposition. */
    private boolean addOther(String argument, boolean followsPreposition) {
        if (isPreposition(argument)) return true;
        String list = argument.replaceFirst(":(?!//).*", ""); // scp's HOST:PATH
        boolean mayBeMistypedFile = !followsPreposition && list.contains(".");
        if (!mayBeMistypedFile && Stream.of(list.split(",", -1)).allMatch(ReaderOptions::isReader)) readers.add(list);
        return false;
    }

    private Advice howToSend() {
        if (!folders.isEmpty())
            return withReaders("share the folder", "push " + folders.getFirst())
                    .and("; to keep it in sync: ")
                    .command(syncLine(folders.getFirst()));
        if (!files.isEmpty())
            return withReaders(
                    files.size() == 1 ? "share the file" : "share the files", "offer " + String.join(" ", files));
        return Advice.of("share a file: ")
                .command("offer FILE --readers NAME")
                .and("; send text: ")
                .command("message NAME TEXT");
    }

    private Advice howToSync() {
        if (folders.isEmpty()) readers.clear(); // the words may be a mistyped folder
        String folder = folders.isEmpty() ? "DIR" : folders.getFirst();
        return Advice.of("keep it the same everywhere: ")
                .command(syncLine(folder))
                .and(withReaders("; or only publish each change", "push " + folder + " --watch"))
                .and("; receive the changes: ")
                .command("subscribe OWNER/NAME --into DIR");
    }

    private String syncLine(String folder) {
        // A group cannot be a writer.
        return "sync " + folder + (recipients().contains("@") ? " --readers " : " --with ") + recipients();
    }

    private String recipients() {
        return readers.isEmpty() ? "NAME" : String.join(",", readers);
    }

    private Advice withReaders(String task, String command) {
        Advice advice = Advice.of(task + ": ").command(command + " --readers " + recipients());
        return mayHaveRecipient ? advice : advice.and("; for every machine: ").command(command);
    }
}
