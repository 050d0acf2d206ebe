package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.FolderCache;
import dev.fileswarm.agent.content.tree.scan.FolderFingerprint;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanScreen;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.folder.served.StandIns;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares a watched folder with its base while a push lists it. An unfinished new file is left out, and an unfinished published one keeps
 * its former bytes.  Not thread-safe.
 */
final class ChangeScreen implements ScanScreen {

    /** Bounds the memory for removed files. */
    private static final int MAX_REMEMBERED = 10_000;

    private final @Nullable BaseFiles base;
    private final Iterator<TreeEntry.File> baseFiles;
    private final Path root;
    private final Readiness readiness;
    private final StandIns standIns;

    private final @Nullable FolderCache cache;
    private final MountTable mountTable = MountTable.current();

    final FolderFingerprint fingerprint = new FolderFingerprint();
    final List<String> mounts;

    /** The reasons by path. */
    final SortedMap<String, String> unfinished = new TreeMap<>();

    private final List<Path> removed = new ArrayList<>();

    private TreeEntry.@Nullable File upcoming;

    private boolean isStalled;

    ChangeScreen(
            Path root,
            @Nullable Checkout checkout,
            Readiness readiness,
            StandIns standIns,
            @Nullable FolderCache cache) {
        this.root = root;
        this.base = checkout == null ? null : checkout.base();
        this.baseFiles = base == null
                ? Collections.emptyIterator()
                : base.index().files().iterator();
        this.upcoming = baseFiles.hasNext() ? baseFiles.next() : null;
        this.readiness = readiness;
        this.standIns = standIns;

        this.cache = cache;
        this.mounts = new ArrayList<>(mountTable.above(root));
    }

    @Override
    public @Nullable FolderCache cache() {
        return cache;
    }

    @Override
    public boolean warnsOfUnfinishedFiles() {
        return readiness.isByHand();
    }

    @Override
    public Choice choose(String path, Path location, FileStatus status) throws IOException {
        TreeEntry.File former = advanceTo(path);

        if ((status.kind() == FileStatus.Kind.FOLDER || mountTable.mayHaveFiles()) && mountTable.has(location))
            mounts.add(location.toString());

        boolean isPublished =
                former != null && base != null && base.identities().matches(former.number(), status.identity());
        boolean isChanged = status.kind() == FileStatus.Kind.FILE && !isPublished;
        // Writes through a mapping can leave the identity as it is.
        boolean isSuspect = isChanged || (isPublished && readiness.wasUnfinished(path));
        Optional<String> reason = isSuspect ? readiness.reasonFor(path, location, status) : Optional.empty();
        if (isSuspect && readiness.takesMapped(location)) {
            fingerprint.addName(path);
            unfinished.put(path, IncompleteFiles.MAPPED);
            return Plain.TAKE;
        }
        if (reason.isEmpty()) {
            fingerprint.add(path, status);
            return Plain.TAKE;
        }
        fingerprint.addName(path);
        unfinished.put(path, reason.get());
        // Half of an ignore file may let secrets through.
        boolean isEssential = location.equals(root) || location.endsWith(ScanOptions.IGNORE_FILE);
        if (former == null && !isEssential) return Plain.LEAVE_OUT;
        Optional<Path> standIn = former == null || isEssential ? Optional.empty() : standIns.restore(former, location);
        isStalled = standIn.isEmpty();

        return new StandIn(standIn.orElseThrow(() -> ScanException.unfinished(location, reason.get())));
    }

    /** Leaving out a published one would delete it on every machine. */
    @Override
    public boolean keepsDesktopFile(String path, FileStatus status) {
        if (base != null && base.index().find(path).isPresent()) return true;
        fingerprint.add(path, status); // a walk knows no base, and so counts all of them
        return false;
    }

    /** Whether the listing has ended at an unfinished file that a version can neither lack nor keep. */
    boolean isStalled() {
        return isStalled;
    }

    /** The files of the base that the finished listing lacks. */
    List<Path> removed() {
        while (upcoming != null) skip(upcoming);
        return removed;
    }

    private TreeEntry.@Nullable File advanceTo(String path) {
        while (upcoming != null && TreePaths.compare(upcoming.path(), path) < 0) skip(upcoming);
        TreeEntry.File found = upcoming;
        if (found == null || !found.path().equals(path)) return null;
        upcoming = baseFiles.hasNext() ? baseFiles.next() : null;
        return found;
    }

    private void skip(TreeEntry.File file) {
        if (removed.size() < MAX_REMEMBERED) removed.add(PathNames.current().locate(root, file.path()));
        upcoming = baseFiles.hasNext() ? baseFiles.next() : null;
    }
}
