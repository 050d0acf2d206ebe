package dev.fileswarm.agent.sharing.history;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sharing.history.store.HistoryStore;
import dev.fileswarm.agent.sharing.history.store.Intake;
import dev.fileswarm.agent.sharing.tree.share.PublishedBytes;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The files of one version that a link reads from this machine, after the version's own copy has gone. Not thread-safe. */
public final class PinnedFiles implements Closeable {
    /** The cache of a larger tree is filled after its push, the small files first. */
    private static final int MAX_EXAMINED_SMALL_FILES = 10_000;

    private final HeldFiles held;

    private PinnedFiles(HeldFiles held) {
        this.held = held;
    }

    /** Empty if the version is still served, or if history lacks it. */
    public static Optional<PinnedFiles> open(Restorer history, TreeRequest version) throws IOException {
        if (PublishedBytes.of(history.recorder().trees(), copy -> copy.scope().equals(version.scope()))
                        .hasAllOf(version.id())
                || !history.recorder().store().records(version.artifact()).isSourceFor(version))
            return Optional.empty();
        return Optional.of(new PinnedFiles(history.open(version.artifact())));
    }

    /** Says why history cannot keep all files at the request's path. */
    public static Optional<String> findObstacle(Restorer history, TreeRequest version)
            throws AgentException, IOException {
        HistoryStore store = history.recorder().store();
        if (!store.isOn()) return Optional.of("history is switched off");
        if (!store.records(version.artifact()).isSourceFor(version))
            return Optional.of("this machine's history lacks that version");
        Intake limits = new Intake(store, version.artifact());
        try (HeldFiles held = history.open(version.artifact());
                Excerpt excerpt = Excerpt.of(held, version)) {
            if (excerpt.filter().bytesOf(excerpt.index()) > limits.maxTotalBytes())
                return Optional.of("its files are too large for history");
            return excerpt.files()
                    .filter(file -> file.isLarge() || version.files() <= MAX_EXAMINED_SMALL_FILES)
                    .filter(file -> !limits.admits(file.sizeBytes())
                            || !held.isSafeFromEdits(excerpt.index().outer(file)))
                    .findFirst()
                    .map(file -> "history cannot keep " + TreePaths.quote(file.path()));
        }
    }

    /** Takes a file of the whole tree. */
    public Optional<FileBytes> locate(TreeEntry.File file) throws IOException {
        return held.locate(file);
    }

    @Override
    public void close() {
        try {
            held.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
