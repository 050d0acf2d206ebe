package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The line of a {@code .fileswarmignore} that says whether the {@code .gitignore} files in its folder and below it apply. It travels with
 * the folder, so one answer holds on every machine, and for every project that comes later.
 */
@NullMarked
public final class GitignoreAnswer {
    private static final Pattern LINE = Pattern.compile("(?im)^#[ \t]*gitignore:[ \t]*(yes|no)[ \t]*$");

    private GitignoreAnswer() {}

    /** The last answer in the text of an ignore file. */
    static Optional<Boolean> in(String text) {
        return LINE.matcher(text)
                .results()
                .reduce((_, last) -> last)
                .map(line -> line.group(1).equalsIgnoreCase("yes"));
    }

    /** Gives the ignore file of a folder this answer, and keeps its other lines. Closing the result takes the answer back. */
    public static Closeable record(Path folder, boolean usesGitignore) throws IOException {
        Path file = folder.resolve(ScanOptions.IGNORE_FILE);
        String text = new Exclusions(ScanOptions.DEFAULT)
                .withOwnFileOf(folder, 0)
                .ignoreFileAt(0)
                .orElse("");
        if (in(text).equals(Optional.of(usesGitignore))) return () -> {};
        String line = "#gitignore: " + (usesGitignore ? "yes" : "no");
        String ending = text.contains("\r\n") ? "\r\n" : text.contains("\r") && !text.contains("\n") ? "\r" : "\n";
        Path real = RealPaths.ofOrSame(file);
        byte[] former = Files.exists(real) ? Files.readAllBytes(real) : null;
        replace(
                real,
                (in(text).isPresent() ? LINE.matcher(text).replaceAll(line) : line + ending + text)
                        .getBytes(StandardCharsets.UTF_8));
        return former == null ? () -> Files.deleteIfExists(real) : () -> replace(real, former);
    }

    /** A file that has lost lines would publish their paths. The draft has a name that is never synced. */
    private static void replace(Path file, byte[] text) throws IOException {
        Path draft = file.resolveSibling(OwnFiles.SYNC_PREFIX + ".answer");
        try {
            Files.write(draft, text);
            if (Files.exists(file))
                FileAccess.current().setPermissions(draft, FileAccess.current().permissionsOf(file));
            SteadyFile.sync(draft);
            DurableFiles.rename(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
