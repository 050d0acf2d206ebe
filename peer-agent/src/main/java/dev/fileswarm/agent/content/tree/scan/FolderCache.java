package dev.fileswarm.agent.content.tree.scan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the walks of a watched folder have read, so that the next one examines only the folders and the paths of events. It holds names
 * and statuses, not verdicts: every rule and guard still sees every entry.
 *
 * <p>A folder's own times show added, removed and renamed entries even if their events are lost. Only a change in place needs an
 * event. One thread walks, and any thread may report changes.
 */
public final class FolderCache {
    /** After more events, everything is examined. */
    static final int MAX_TOUCHED_PATHS = 10_000;

    /** An entry takes about 60 bytes, so this is a sixth of the heap. */
    private static final long MAX_ENTRIES = Runtime.getRuntime().maxMemory() / 360;

    private static final int ENTRIES_PER_FOLDER = 6;

    /** Soft, since an agent may watch any number of trees. */
    private final Map<Path, SoftReference<CachedFolder>> folders = new HashMap<>();

    @GuardedBy("this")
    private final Set<Path> touched = new HashSet<>();

    @GuardedBy("this")
    private boolean isCleared;

    private long device;
    private long entries;

    /** Makes the next walk examine a path, and all that is below it. */
    public synchronized void touch(Path path) {
        if (touched.size() < MAX_TOUCHED_PATHS) touched.add(path);
        else clear();
    }

    /** Makes the next walk examine everything. */
    public synchronized void clear() {
        isCleared = true;
    }

    /** Whether a change of this path has been reported since the last walk began. */
    public synchronized boolean isTouched(Path path) {
        return touched.contains(path);
    }

    /** Whether no change has been reported since the last walk began. */
    synchronized boolean isCurrent() {
        return touched.isEmpty() && !isCleared;
    }

    /** Forgets what the reported changes may have outdated. */
    void beginWalk(Source source) throws IOException {
        Set<Path> paths;
        synchronized (this) {
            if (isCleared) folders.clear();
            paths = Set.copyOf(touched);
            touched.clear();
            isCleared = false;
        }
        device = source.status().device();
        entries = 0;
        if (paths.stream().anyMatch(folders::containsKey))
            folders.keySet().removeIf(folder -> isWithinAny(folder, paths));
        for (Path path : paths) {
            CachedFolder parent = get(path.getParent());
            if (parent != null) parent.forget(PathNames.current().treePath(path.getFileName()));
            // The file's other names have no events, and may have been cached before it got this one.
            if (FileStatus.find(path).filter(CachedFolder::hasOtherNames).isPresent()) folders.clear();
        }
    }

    private static boolean isWithinAny(@Nullable Path path, Set<Path> roots) {
        return path != null && (roots.contains(path) || isWithinAny(path.getParent(), roots));
    }

    /** Returns null unless the folder still has the cached names. */
    @Nullable
    CachedFolder find(Path folder, FileStatus status) {
        CachedFolder known = get(folder);
        if (known == null || !known.hasNamesOf(status)) return null;
        entries += known.size() + ENTRIES_PER_FOLDER;
        return known;
    }

    /** Takes the names of a folder that has just been listed. Returns null, and leaves them to the caller, if it is not cached. */
    @Nullable
    CachedFolder add(Path folder, FileStatus status, Instant listedAt, SortedNames names) throws IOException {
        CachedFolder former = get(folder);
        folders.remove(folder);
        if (status.device() != device || entries + names.size() > MAX_ENTRIES) return null;
        CachedFolder listed = new CachedFolder(status, listedAt, names, former);
        entries += listed.size() + ENTRIES_PER_FOLDER;
        folders.put(folder, new SoftReference<>(listed));
        return listed;
    }

    /** The target of a link that the walk has just visited. */
    Path targetOf(Path link) throws IOException {
        CachedFolder parent = get(link.getParent());
        return parent == null ? Files.readSymbolicLink(link) : parent.targetOf(link);
    }

    private @Nullable CachedFolder get(@Nullable Path folder) {
        SoftReference<CachedFolder> known = folders.get(folder);
        return known == null ? null : known.get();
    }
}
