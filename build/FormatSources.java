import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.ImportOrderer;
import com.palantir.javaformat.java.JavaFormatterOptions;
import com.palantir.javaformat.java.RemoveUnusedImports;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks or writes the format of every Java source below a folder: {@code FormatSources check|write DIR}. */
final class FormatSources {
    private static final Set<String> SKIPPED_FOLDERS = Set.of("target", ".git", "node_modules");
    private static final JavaFormatterOptions STYLE = JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build();

    public static void main(String[] args) throws IOException {
        boolean write = args[0].equals("write");
        Path root = Path.of(args[1]);
        // The class path names the formatter's version, and this file holds its settings.
        String formatter =
                System.getProperty("java.class.path") + Files.readString(root.resolve("build/FormatSources.java"));
        FormatCache cache = new FormatCache(root.resolve("build/target/formatted.txt"), formatter);
        List<Path> unformatted = sourcesBelow(root).parallelStream()
                .filter(source -> !isFormatted(source, write, cache))
                .sorted()
                .toList();
        cache.save();
        if (write) {
            unformatted.forEach(source -> System.out.println("formatted " + source));
        } else if (!unformatted.isEmpty()) {
            unformatted.forEach(source -> System.err.println("not formatted: " + source));
            System.err.println("To format them: mvn -q -pl build validate -Dformat=write");
            System.exit(1);
        }
    }

    private static List<Path> sourcesBelow(Path root) throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(root.normalize(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean skip = folder.getFileName() != null
                        && SKIPPED_FOLDERS.contains(folder.getFileName().toString());
                return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java")) sources.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }

    private static boolean isFormatted(Path source, boolean write, FormatCache cache) {
        try {
            String text = Files.readString(source);
            String formatted = cache.wasFormatted(text) ? text : format(text);
            if (formatted.equals(text)) {
                cache.addFormatted(text);
                return true;
            }
            // A failure in another source ends the JVM, which must not leave this one half written.
            if (write)
                Files.move(
                        Files.writeString(Path.of(source + ".formatted"), formatted),
                        source,
                        StandardCopyOption.ATOMIC_MOVE);
            return false;
        } catch (IOException | FormatterException e) {
            throw new IllegalStateException(source + ": " + e.getMessage(), e);
        }
    }

    private static String format(String text) throws FormatterException {
        String imports = ImportOrderer.reorderImports(
                RemoveUnusedImports.removeUnusedImports(text), JavaFormatterOptions.Style.PALANTIR);
        return Formatter.createFormatter(STYLE).formatSource(imports);
    }
}
