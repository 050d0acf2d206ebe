package dev.fileswarm.agent.cli.shell;

import dev.fileswarm.agent.base.text.NamePattern;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Expands {@code ~} and wildcards in unquoted words, as a system shell does before it runs a command. */
@NullMarked
public record PathExpansion(Path userHome, Path workingFolder) {
    /** Commands whose operands are local paths. Others, such as {@code get}, match patterns against remote names. */
    private static final Set<String> LOCAL_COMMANDS =
            Set.of("offer", "withdraw", "push", "sync", "id", "verify", "setdir");

    private static final Pattern TILDE = Pattern.compile("^(-[a-z-]+=)?~(?=/|" + Pattern.quote(File.separator) + "|$)");

    ShellLine expand(ShellLine line) {
        List<String> words = new ArrayList<>(List.of(line.word(0)));
        for (int i = 1; i < line.size(); i++)
            words.addAll(line.isQuoted(i) ? List.of(line.word(i)) : expand(words, line.word(i)));
        return ShellLine.ofWords(words);
    }

    /** Expands {@code *} and {@code ?} in a program's arguments, which the shells of Windows leave to it. No file there has them in its name. */
    public List<String> expandWildcards(List<String> arguments) {
        if (arguments.stream().noneMatch(LOCAL_COMMANDS::contains)) return arguments;
        List<String> words = new ArrayList<>();
        for (String word : arguments) {
            boolean isOperand = words.stream().anyMatch(LOCAL_COMMANDS::contains)
                    && !word.startsWith("-")
                    && !words.getLast().matches("--(exclude|message)|-m");
            List<String> matches = isOperand && word.matches(".*[*?].*") ? matches(word) : List.of();
            words.addAll(matches.isEmpty() ? List.of(word) : matches);
        }
        return words;
    }

    /** Expands a word that follows the given ones. A pattern without a match stays as it is, for the command to report. */
    List<String> expand(List<String> before, String word) {
        if (TextLines.hasText(ShellLine.ofWords(before)) || before.getLast().equals("--exclude")) return List.of(word);
        String path = TILDE.matcher(word).replaceFirst("$1" + Matcher.quoteReplacement(userHome.toString()));
        List<String> matches =
                LOCAL_COMMANDS.contains(command(before)) && !word.startsWith("-") ? matches(path) : List.of();
        return matches.isEmpty() ? List.of(path) : matches;
    }

    private static String command(List<String> words) {
        return OldWords.meaningOf(ShellLine.ofWords(words)) instanceof OldWords.Run old
                ? old.arguments().getFirst()
                : words.getFirst().toLowerCase(Locale.ROOT);
    }

    private List<String> matches(String pattern) {
        Stream<String> paths = Stream.of("");
        for (String part : pattern.splitWithDelimiters("/|" + Pattern.quote(File.separator), 0))
            paths = paths.flatMap(parent -> names(parent, part).map(parent::concat));
        return paths.filter(path -> path.endsWith("/")
                        ? file(path).isDirectory()
                        : file(path).exists())
                .sorted()
                .map(path -> path.startsWith("-") ? "./" + path : path)
                .toList();
    }

    /** If a file has exactly this name, such as {@code a[1].txt}, the name is not expanded. */
    private Stream<String> names(String parent, String part) {
        Optional<NamePattern> pattern = NamePattern.parse(part);
        if (pattern.isEmpty() || file(parent + part).exists()) return Stream.of(part);
        String[] names = file(parent).list();
        return names == null ? Stream.empty() : Stream.of(names).filter(pattern.get()::matches);
    }

    /** Unlike a {@link Path}, a {@link File} accepts any typed text. */
    private File file(String path) {
        return new File(path).isAbsolute() ? new File(path) : new File(workingFolder.toFile(), path);
    }
}
