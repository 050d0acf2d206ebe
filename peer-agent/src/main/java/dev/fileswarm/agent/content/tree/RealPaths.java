package dev.fileswarm.agent.content.tree;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The path under which a folder is recorded and compared: without links, and with each name spelled as its folder lists it.
 *
 * <p>On a disk that ignores case or Unicode normalization, {@link Path#toRealPath} may keep the spelling that it was given. One folder would
 * then have several records, and would escape the checks that compare paths. This class lists a folder only if another spelling of the name
 * exists in it. Use it for a path that a user has named, and not for each entry of a tree.
 */
public final class RealPaths {
    private RealPaths() {}

    /** Fails if the path does not exist. */
    public static Path of(Path path) throws IOException {
        Path real = path.toRealPath();
        Path spelled = Objects.requireNonNull(real.getRoot());
        for (Path name : real) spelled = asListed(spelled.resolve(name));
        return spelled;
    }

    /** Returns a path that cannot be resolved as it is. */
    public static Path ofOrSame(Path path) {
        try {
            return of(path);
        } catch (IOException e) {
            return path;
        }
    }

    /** The same for a path whose last name may be missing. */
    public static Path ofNearest(Path path) {
        Path parent = path.getParent();
        return parent == null || Files.exists(path)
                ? ofOrSame(path)
                : ofNearest(parent).resolve(path.getFileName());
    }

    /** Corrects the spelling of the last name only, which may be missing or a link. */
    public static Path asListed(Path path) {
        Path folder = path.getParent();
        if (folder == null || !hasOtherSpelling(path)) return path;
        String key = NameCollision.keyOf(path.getFileName().toString());
        Path found = path;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (child.equals(path)) return path;
                if (NameCollision.keyOf(child.getFileName().toString()).equals(key)) found = child;
            }
        } catch (IOException | DirectoryIteratorException e) {
            return path; // this account may pass through the folder, but not list it
        }
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS) ? found : path;
    }

    private static boolean hasOtherSpelling(Path path) {
        String name = path.getFileName().toString();
        try {
            return Stream.of(
                            name.toUpperCase(Locale.ROOT),
                            name.toLowerCase(Locale.ROOT),
                            Normalizer.normalize(name, Normalizer.Form.NFC),
                            Normalizer.normalize(name, Normalizer.Form.NFD))
                    .anyMatch(other ->
                            !other.equals(name) && Files.exists(path.resolveSibling(other), LinkOption.NOFOLLOW_LINKS));
        } catch (InvalidPathException e) {
            return false; // this locale cannot encode the name
        }
    }
}
