package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the records of the tree copies in a store. They are written atomically, so an agent may be running. */
public final class StoredTrees {
    private static final Logger log = LoggerFactory.getLogger(StoredTrees.class);

    private StoredTrees() {}

    /** Returns every copy whose record can be read. */
    public static List<ServedCopy> list(Path storeFolder) throws IOException {
        return recorded(storeFolder).stream().flatMap(StoredTrees::load).toList();
    }

    /** A copy with its size, which for a part of a version is that of its selected files. */
    public record Sized(ServedCopy copy, long sizeBytes, boolean hasRootPath) {}

    /** Like {@link #list}, with sizes. */
    public static List<Sized> listSized(Path storeFolder) throws IOException {
        return recorded(storeFolder).stream()
                .flatMap(folder -> load(folder)
                        .map(copy -> new Sized(
                                copy, sizeOf(copy, folder), folder.metadata().hasRootPath())))
                .toList();
    }

    private static long sizeOf(ServedCopy copy, ServedCopyFolder folder) {
        if (isPart(copy, folder)) {
            try (TreeIndex view = folder.metadata().openIndex()) {
                return copy.selection().within(view).bytesOf(view);
            } catch (IOException | UncheckedIOException e) {
                log.debug("cannot read the index in {}: {}", folder.path(), e.toString());
            }
        }
        return copy.body().sizeBytes();
    }

    /** Returns the copies whose paths exist. Several parts of a version in one folder are one copy. */
    public static List<ServedTree> served(Path storeFolder) throws IOException {
        return recorded(storeFolder).stream()
                .flatMap(StoredTrees::describe)
                .distinct()
                .toList();
    }

    private static Stream<ServedTree> describe(ServedCopyFolder folder) {
        return load(folder)
                .filter(copy -> !copy.isMissing())
                .map(copy -> new ServedTree(
                        copy.reference(),
                        copy.origin().name().toLowerCase(Locale.ROOT),
                        copy.body(),
                        copy.path(),
                        !isPart(copy, folder),
                        Files.isRegularFile(
                                copy.origin() == ServedCopy.Origin.SNAPSHOT
                                        ? folder.snapshot()
                                        : Path.of(copy.path()))));
    }

    private static boolean isPart(ServedCopy copy, ServedCopyFolder folder) {
        return !copy.include().isEmpty()
                || !copy.exclude().isEmpty()
                || folder.metadata().hasRootPath();
    }

    /** Returns the folders of an artifact's snapshots, by version number. */
    public static NavigableMap<Long, Path> snapshots(Path storeFolder, ArtifactId artifact) throws IOException {
        NavigableMap<Long, Path> snapshots = new TreeMap<>();
        for (ServedCopyFolder folder : recorded(storeFolder)) {
            load(folder)
                    .filter(copy -> copy.artifact().equals(artifact) && Files.isDirectory(folder.snapshot()))
                    .forEach(copy -> snapshots.put(copy.version(), folder.snapshot()));
        }
        return snapshots;
    }

    static List<ServedCopyFolder> recorded(Path storeFolder) throws IOException {
        return ServedCopyFolder.list(storeFolder).stream()
                .filter(ServedCopyFolder::hasRecord)
                .toList();
    }

    static Stream<ServedCopy> load(ServedCopyFolder folder) {
        try {
            return Stream.of(folder.load());
        } catch (IOException e) {
            log.debug("skipping {}: {}", folder.path(), e.toString());
            return Stream.empty();
        }
    }
}
