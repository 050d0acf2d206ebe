package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the operating system's events coming for a folder that may be replaced, or mounted again. Used by one thread. */
@NullMarked
public final class ChangeEvents implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ChangeEvents.class);

    private final Consumer<Path> onChange;
    private final Runnable onFailure;

    /** The folders with a path that has no events, at any depth. */
    private final Set<Path> withSkipped = ConcurrentHashMap.newKeySet();

    private @Nullable FolderEvents events;
    private boolean isFollowing;
    private @Nullable FileStatus root;
    private boolean isLocal;
    private volatile @Nullable String failure;
    private volatile boolean isStale;

    /** Both listeners are called on any thread. */
    public ChangeEvents(Consumer<Path> onChange, Runnable onFailure) {
        this.onChange = onChange;
        this.onFailure = onFailure;
    }

    /** Starts afresh if the folder or its ignore files have changed, and returns whether it did. Changes until then had no events. */
    public boolean follow(Path folder, Predicate<Path> isLeftOut) throws IOException {
        FileStatus now = FileStatus.find(folder).orElse(null);
        boolean isSame = now == null ? root == null : root != null && now.isSameFile(root);
        if (isSame && isFollowing && (!isStale || failure != null)) {
            if (failure != null) close(); // other programs need the watches
            return false;
        }
        close();
        root = now;
        isFollowing = true;
        isStale = false;
        withSkipped.clear();
        failure = null;
        if (now == null || now.kind() != FileStatus.Kind.FOLDER) return true;
        isLocal = new Volume(folder).isLocal();
        events = FolderEvents.start(
                folder,
                // The first folder that is too deep causes the push that refuses it.
                path -> path.getNameCount() - folder.getNameCount() > TreeLimits.MAX_DEPTH + 1
                        || isSkipped(path, isLeftOut),
                path -> {
                    if (path.equals(folder) || path.endsWith(ScanOptions.IGNORE_FILE) || mayUncover(path)) renew();
                    onChange.accept(path);
                },
                this::failed);
        return true;
    }

    private boolean isSkipped(Path path, Predicate<Path> isLeftOut) {
        if (ScanOptions.isIgnoreFile(String.valueOf(path.getFileName())) || !isLeftOut.test(path)) return false;
        Path above = path.getParent();
        while (above != null && withSkipped.add(above)) above = above.getParent();
        return true;
    }

    /** A project brings many {@code .gitignore} files, so only one that may have hidden something is worth a fresh start. */
    private boolean mayUncover(Path path) {
        return path.endsWith(ScanOptions.GITIGNORE) && withSkipped.contains(path.getParent());
    }

    /** Makes the next {@link #follow} start afresh. Thread-safe. */
    public void renew() {
        isStale = true;
    }

    /** Whether every change on this machine causes an event, unless it lies behind a link. */
    public boolean areComplete() {
        return events != null && failure == null;
    }

    /** Whether a push may take the paths without events as unchanged. Another machine can change those of a network folder. */
    public boolean areReliable() {
        return areComplete() && isLocal && !isStale;
    }

    /** Why the operating system cannot watch the folder. Thread-safe. */
    public @Nullable String failure() {
        return failure;
    }

    private void failed(Throwable cause) {
        failure = Objects.requireNonNullElse(
                cause instanceof FileSystemException e ? e.getReason() : cause.getMessage(), cause.toString());
        onFailure.run();
    }

    @Override
    public void close() {
        try {
            if (events != null) events.close();
        } catch (IOException e) {
            log.info("a watch did not end cleanly: {}", e.toString());
        }
        events = null;
    }
}
