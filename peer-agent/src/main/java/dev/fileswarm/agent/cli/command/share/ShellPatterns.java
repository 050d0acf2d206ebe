package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.home.Tilde;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Patterns are relative to their folder, but a shell completes paths from the working folder or from the root. This translates those. */
@NullMarked
record ShellPatterns(Path folder, Surroundings surroundings, Consumer<String> warnings) {
    private static final Pattern GLOB_CHARACTER = Pattern.compile("[*?\\[\\\\]");

    /** Returns the pattern unchanged, unless it matches nothing as it stands and is a path into the folder. */
    String translate(String pattern) {
        if (pattern.startsWith("!")) return "!" + translate(pattern.substring(1));
        // A bare name matches at every depth already.
        if (pattern.startsWith("*") || !PathNames.current().withSlashes(pattern).matches("(?s).*/.+")) return pattern;
        try {
            Path path = surroundings
                    .resolve(Tilde.expand(PathNames.current().parse(pattern), surroundings))
                    .normalize();
            String inside = relativeToFolder(path).orElse(null);
            if (inside == null || matchesAnything(pattern)) return pattern;
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                inside = GLOB_CHARACTER.matcher(inside).replaceAll("\\\\$0");
            String anchored =
                    "/" + inside + (PathNames.current().withSlashes(pattern).endsWith("/") ? "/" : "");
            if (!matchesAnything(anchored))
                warnings.accept("--exclude " + TreePaths.quote(pattern) + " matches nothing; check its spelling");
            return anchored;
        } catch (IllegalArgumentException | IOException | UncheckedIOException e) {
            return pattern; // the scan reports a malformed pattern or an unreadable folder
        }
    }

    /** Compares the folders themselves, because either path may lead through a link. */
    private Optional<String> relativeToFolder(Path path) throws IOException {
        for (Path above = path.getParent(); above != null; above = above.getParent()) {
            if (Files.isDirectory(above) && Files.isSameFile(above, folder))
                return Optional.of(PathNames.current().treePath(above, path));
        }
        return Optional.empty();
    }

    /** Searches only below the pattern's leading names that have no wildcard. */
    private boolean matchesAnything(String pattern) throws IOException {
        Path root = folder.toRealPath();
        Path start = root;
        for (String name : pattern.split("/", -1)) {
            if (name.equals("..")) return false;
            if (GLOB_CHARACTER.matcher(name).find()) break;
            start = PathNames.current().locate(start, name).normalize();
        }
        if (!Files.exists(start, LinkOption.NOFOLLOW_LINKS)) return false;
        PathFilter filter = PathFilter.of(List.of(pattern), List.of());
        try (Stream<Path> paths = Files.walk(start)) {
            return paths.anyMatch(
                    path -> filter.selects(PathNames.current().treePath(root, path), Files.isDirectory(path)));
        }
    }
}
