package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.ParallelMap;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Finds the entries that have appeared since the listing, and the folders and links that have changed. It compares a checksum of all
 * names, since some mounts keep no times for folders, and walks the source again only if that differs. Not thread-safe.
 */
final class LateChanges {
    private final Source source;
    private final ScanOptions options;
    private final Set<String> carried = new HashSet<>();
    private long listedChecksum;
    private long currentChecksum;
    private PathSample found = PathSample.NONE;

    LateChanges(Source source, ScanOptions options) {
        this.source = source;
        this.options = options;
    }

    /** Takes every path that the listing sees, even one that it leaves out. */
    void noteListed(String path) {
        listedChecksum += checksumOf(path);
    }

    /** Takes a link that is in the draft, and not on disk. */
    void noteCarried(String path) {
        carried.add(path);
    }

    /** Call this once, after the files are read. */
    PathSample find(TreeIndex draft) throws IOException, InterruptedException {
        if (!source.isFolder()) return found;
        currentChecksum = checksumOfChildren("");
        ParallelMap.run(draft.entries(), this::examine, (entry, checksum) -> {
            if (checksum.isPresent()) currentChecksum += checksum.getAsLong();
            else add(entry.path());
        });
        if (currentChecksum == listedChecksum) return found;
        try {
            ExtraEntries.find(
                    draft.entries(), source.root(), PathFilter.ALL, options, ExtraEntries.Depth.EVERYTHING, this::add);
        } catch (ScanException stillChanging) {
            if (found.count() == 0) add(".");
        }
        return found;
    }

    private void add(String path) {
        found = found.plus(path);
    }

    /** Returns the checksum of the entry's children; empty if the entry itself has changed. The scan checks the files. */
    private OptionalLong examine(TreeEntry entry) throws IOException {
        try {
            if (entry instanceof TreeEntry.Link link
                    && !carried.contains(link.path())
                    && !PathNames.current()
                            .treePath(Files.readSymbolicLink(source.locate(link.path())))
                            .equals(link.target())) return OptionalLong.empty();
            return OptionalLong.of(entry instanceof TreeEntry.Folder ? checksumOfChildren(entry.path()) : 0);
        } catch (FileSystemException e) {
            return OptionalLong.empty();
        }
    }

    private long checksumOfChildren(String folder) throws IOException {
        try (Stream<Path> children = Files.list(source.locate(folder))) {
            return children.mapToLong(child -> checksumOf(
                            TreePaths.child(folder, PathNames.current().treePath(child.getFileName()))))
                    .sum();
        }
    }

    private static long checksumOf(String path) {
        CRC32C checksum = new CRC32C();
        checksum.update(path.getBytes(StandardCharsets.UTF_8));
        return checksum.getValue();
    }
}
