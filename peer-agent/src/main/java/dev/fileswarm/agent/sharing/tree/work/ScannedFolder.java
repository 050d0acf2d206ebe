package dev.fileswarm.agent.sharing.tree.work;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder that is about to be pushed. Its index is opened on demand, since most pushes have nothing to compare. Not thread-safe. */
public final class ScannedFolder implements Closeable {
    private final Path path;
    private final Reference target;
    private final ScanResult scan;
    private final TreeMetadata metadata;
    private @Nullable TreeIndex index;

    /** Takes the real path, and the tag with its owner. */
    public ScannedFolder(Path path, Reference target, ScanResult scan, TreeMetadata metadata) {
        this.path = path;
        this.target = target;
        this.scan = scan;
        this.metadata = metadata;
    }

    Path path() {
        return path;
    }

    Reference target() {
        return target;
    }

    String artifact() {
        return target.owner() + "/" + target.name();
    }

    String tree() {
        return scan.id().toString();
    }

    boolean hasExclusions() {
        return Stream.of(LeftOutReason.EXCLUDED, LeftOutReason.IGNORED)
                .anyMatch(scan.summary().leftOut()::containsKey);
    }

    TreeIndex index() {
        try {
            if (index == null) index = TreeIndex.open(metadata.index());
            return index;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The entry at a path. A single file is at every path. */
    @Nullable
    TreeEntry entryAt(String relative) {
        return index().isSingleFile()
                ? index().entries().iterator().next()
                : index().find(relative).orElse(null);
    }

    @Override
    public void close() throws IOException {
        if (index != null) index.close();
    }
}
