package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.folder.served.PublishedBytes;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a version's body for one request of the gateway, after the version's own copy has gone. The files come from history, later
 * copies or a working copy. It looks for them only when it is asked, since a push can move them at any time. Not thread-safe.
 */
public final class SupersededFiles implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SupersededFiles.class);

    /** The cache of a larger tree is filled after its push, the small files first. */
    private static final int MAX_EXAMINED_SMALL_FILES = 10_000;

    /** A file with a place that has been verified. */
    private record Located(TreeEntry.File file, FileBytes bytes) {}

    private final Restorer history;
    private final TreeRequest version;
    private final TreeIndex index;
    private final BooleanSupplier isPinned;
    private final boolean wasServed;
    private @Nullable HeldFiles held;
    private @Nullable Located last;

    /**
     * Nothing is read unless a link pins the version, or the request has begun while the version was served. The latter lasts until
     * the artifact is withdrawn.
     *
     * @param index that of the whole tree
     */
    public SupersededFiles(
            Restorer history, TreeRequest version, TreeIndex index, BooleanSupplier isPinned, boolean wasServed) {
        this.history = history;
        this.version = version;
        this.index = index;
        this.isPinned = isPinned;
        this.wasServed = wasServed;
    }

    /** Says why history cannot keep all files at the request's path. */
    public static Optional<String> findObstacleToPinning(Restorer history, TreeRequest version)
            throws AgentException, IOException {
        HistoryStore store = history.recorder().store();
        if (!store.isOn()) return Optional.of("history is switched off");
        if (!store.records(version.artifact()).isSourceFor(version))
            return Optional.of("this machine's history lacks that version");
        try (HeldFiles held = history.open(version.artifact());
                Excerpt excerpt = Excerpt.of(held, version)) {
            if (excerpt.filter().bytesOf(excerpt.index()) > store.budgetBytes())
                return Optional.of("its files exceed history's budget");
            return excerpt.files()
                    .filter(file -> file.isLarge() || version.files() <= MAX_EXAMINED_SMALL_FILES)
                    .filter(file -> !held.isSafeFromEdits(excerpt.index().outer(file)))
                    .findFirst()
                    .map(file -> "history cannot keep " + TreePaths.quote(file.path()));
        }
    }

    /** Fills a buffer from an offset of the body, and returns whether this machine had all of those files. */
    public boolean read(ByteBuffer into, long offset) throws IOException {
        if (held != null && tryRead(held, into, offset)) return true;
        close();
        if (!isAllowed()) return false;
        held = history.open(version.artifact());
        return tryRead(held, into, offset);
    }

    private boolean isAllowed() throws IOException {
        return (isPinned.getAsBoolean() || (wasServed && isArtifactServed()))
                && history.recorder().store().records(version.artifact()).isSourceFor(version);
    }

    private boolean isArtifactServed() {
        return !PublishedBytes.of(
                        history.recorder().trees(), copy -> copy.artifact().equals(version.artifact()))
                .isEmpty();
    }

    private boolean tryRead(HeldFiles files, ByteBuffer into, long offset) throws IOException {
        ByteBuffer range = into.slice();
        range.put(0, new byte[range.limit()]); // the padding between files
        for (TreeEntry.File file : index.filesIn(offset, range.limit())) {
            if (last == null || !last.file().equals(file))
                last = files.locate(file).map(bytes -> new Located(file, bytes)).orElse(null);
            if (last == null) return false;
            long start = Math.max(offset, file.bodyOffset());
            long end = Math.min(offset + range.limit(), file.bodyEnd());
            try {
                last.bytes().read(range.slice((int) (start - offset), (int) (end - start)), start - file.bodyOffset());
            } catch (IOException e) {
                log.debug("{} of {} has moved: {}", file.path(), version.reference(), e.toString());
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        HeldFiles open = held;
        held = null;
        last = null;
        try {
            if (open != null) open.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
