package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.folder.working.Part;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link WorkingCopies} in step with the served copies. A copy is served first and recorded second, so a start catches up with
 * those that have no working copy yet.
 */
record WorkingCopyRecorder(WorkingCopies workingCopies) {
    private static final Logger log = LoggerFactory.getLogger(WorkingCopyRecorder.class);

    /** A push removes its folder's copies other than snapshots, so those that remain were made in this order. */
    private static final List<ServedCopy.Origin> OLDEST_FIRST =
            List.of(ServedCopy.Origin.SNAPSHOT, ServedCopy.Origin.PUSHED, ServedCopy.Origin.DOWNLOADED);

    /** The push or download has succeeded, so a failure is only logged. The event is null if the folder is no working copy. */
    void record(ServedCopy copy, ServedCopyFolder folder, @Nullable FolderEvent event) {
        try {
            if (event != null) workingCopies.record(Path.of(copy.path()), copy.artifact(), event, folder.metadata());
            folder.markAccountedFor();
        } catch (IOException | UncheckedIOException e) {
            log.warn("cannot record that {} has {}: {}", copy.path(), copy.reference(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Records a push whose outcome was learned late, unless its folder has been used since. */
    void recordLate(PendingCopies.Entry push) {
        ServedCopy copy = push.copy();
        record(
                copy,
                push.folder(),
                workingCopies.wasUsedAfter(Path.of(copy.path()), copy.artifact(), push.since()) ? null : copy.push());
    }

    void catchUp(List<SharedTree> served, Path indexCache) {
        List<SharedTree> missed = served.stream()
                .filter(tree -> !tree.folder().isAccountedFor())
                .sorted(Comparator.comparingInt((SharedTree tree) ->
                                OLDEST_FIRST.indexOf(tree.copy().origin()))
                        .thenComparingLong(tree -> tree.copy().version()))
                .toList();
        // Decided before the first is recorded, which counts as a use of its folder.
        Set<SharedTree> needless = missed.stream()
                .filter(tree -> isOvertaken(tree) || hasNewerSnapshot(tree.copy(), missed))
                .collect(Collectors.toSet());
        for (SharedTree tree : missed) {
            try {
                record(tree.copy(), tree.folder(), needless.contains(tree) ? null : eventOf(tree));
                if (!needless.contains(tree)) carryOverUpdate(tree, indexCache);
            } catch (IOException e) {
                log.warn("{} does not become a working copy: {}", tree.copy().path(), e.toString());
            }
        }
    }

    /** The note of a begun update lacks the version's number, so the copy's own stands in for it until the next download. */
    private void carryOverUpdate(SharedTree tree, Path indexCache) throws IOException {
        ServedCopy copy = tree.copy();
        String next = tree.folder().begunUpdate().orElse(null);
        if (next == null) return;
        Path index = indexCache.resolve(next + copy.scope().suffix());
        if (!Files.isRegularFile(index)) return;
        KnownVersion version = new KnownVersion(
                copy.version(), TreeId.parse(next), null, 0, 0, copy.scope().isPrivate());
        workingCopies.recordInterruption(
                tree.root(),
                copy.artifact(),
                new Part(version, tree.folder().metadata().readRootPath(), copy.include(), copy.exclude()),
                index);
    }

    private boolean isOvertaken(SharedTree tree) {
        try {
            return workingCopies.wasUsedAfter(
                    Path.of(tree.copy().path()),
                    tree.copy().artifact(),
                    tree.folder().savedAt().toInstant());
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean hasNewerSnapshot(ServedCopy copy, List<SharedTree> sorted) {
        return copy.origin() == ServedCopy.Origin.SNAPSHOT
                && sorted.reversed().stream()
                        .map(SharedTree::copy)
                        .anyMatch(other -> other.origin() == copy.origin()
                                && other.version() > copy.version()
                                && other.path().equals(copy.path())
                                && other.artifact().equals(copy.artifact()));
    }

    /** Null for an import, whose folder became the snapshot, and for a subscription's version, whose identities have no ctime. */
    private static @Nullable FolderEvent eventOf(SharedTree tree) throws IOException {
        ServedCopy copy = tree.copy();
        boolean isSnapshot = copy.origin() == ServedCopy.Origin.SNAPSHOT;
        if (isSnapshot && !Files.exists(Path.of(copy.path()))) return null;
        if (copy.push() != null) return copy.push();
        try (BaseFiles files = BaseFiles.open(tree.folder().metadata(), PathFilter.ALL)) {
            KnownVersion version = new KnownVersion(
                    copy.version(),
                    copy.tree(),
                    null,
                    files.index().fileCount(),
                    files.index().totalFileBytes(),
                    copy.scope().isPrivate());
            if (!copy.isDownloaded())
                return new FolderEvent.Pushed(
                        version, null, new PushOptions(List.of(), linksOf(copy, files.index()), isSnapshot));
            if (files.identities()
                    .get(0)
                    .filter(identity -> !identity.hasChangeTime())
                    .isPresent()) return null;
            return new FolderEvent.Downloaded(
                    new Part(version, tree.folder().metadata().readRootPath(), copy.include(), copy.exclude()),
                    null,
                    FolderEvent.Mode.OVERWRITTEN);
        }
    }

    private static SymbolicLinkPolicy linksOf(ServedCopy copy, TreeIndex index) {
        if (copy.followsLinks()) return SymbolicLinkPolicy.FOLLOW;
        return index.firstOutsideLink().isPresent() ? SymbolicLinkPolicy.KEEP_OUTSIDE : SymbolicLinkPolicy.INSIDE_ONLY;
    }
}
