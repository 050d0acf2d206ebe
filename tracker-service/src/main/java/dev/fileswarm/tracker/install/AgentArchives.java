package dev.fileswarm.tracker.install;

import static java.util.function.BinaryOperator.maxBy;
import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The archives that this tracker offers: those in the operator's folder, and the agent of the package that it runs from.
 * Both are read on every call, so they can change without a restart.
 */
@Component
public final class AgentArchives {
    /** The property that names the operator's folder of archives. */
    public static final String FOLDER_PROPERTY = "fileswarm.install.archives";

    /** The property that names the folder in which the package's agent is kept once it is packed. */
    public static final String CACHE_PROPERTY = "fileswarm.install.cache";

    /** Set by the launcher of a package. */
    static final String PACKAGE_PROPERTY = "fileswarm.package";

    private final @Nullable Path folder;
    private final @Nullable PackagedAgent packaged;

    AgentArchives(Environment environment) {
        this.folder = path(environment, FOLDER_PROPERTY);
        Path top = path(environment, PACKAGE_PROPERTY);
        Path cache = path(environment, CACHE_PROPERTY);
        this.packaged = top == null || cache == null ? null : new PackagedAgent(top, cache);
    }

    /** Returns whether the folder is readable and has at least one archive. */
    public static boolean existIn(Path folder) {
        return !listFolder(folder).isEmpty();
    }

    /** Returns whether there is an archive to serve. */
    public boolean isAvailable() {
        return !newest().isEmpty();
    }

    /** Returns the highest version for each architecture, sorted by architecture. The folder wins a tie. */
    List<Archive> newest() {
        Stream<Archive> given = folder == null ? Stream.empty() : listFolder(folder).stream();
        Stream<Archive> own = packaged == null ? Stream.empty() : packaged.archive().stream();
        return List.copyOf(Stream.concat(given, own)
                .collect(toMap(
                        Archive::architecture,
                        archive -> archive,
                        maxBy(Comparator.comparing(Archive::version)),
                        TreeMap::new))
                .values());
    }

    private static List<Archive> listFolder(Path folder) {
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) return List.of();
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                    .flatMap(file -> Archive.named(file.getFileName().toString(), () -> file).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable Path path(Environment environment, String property) {
        String value = environment.getProperty(property, "");
        return value.isEmpty() ? null : Path.of(value);
    }
}
