package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.artifact.Removals;
import dev.fileswarm.agent.peer.transfer.ActiveUpload;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.artifact.PruneReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.PruneListener;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Removes versions, and frees this machine's copies of them. Thread-safe. */
public final class TreeRemover {
    private final SharedTrees trees;
    private final Removals removals;
    private final Supplier<List<ActiveUpload>> uploads;

    public TreeRemover(SharedTrees trees, Removals removals, Supplier<List<ActiveUpload>> uploads) {
        this.trees = trees;
        this.removals = removals;
        this.uploads = uploads;
    }

    /** Removes a version or an artifact as {@link Removals#remove} does, and stops serving it. Returns its reference. */
    public Reference remove(Reference reference, boolean untag) throws AgentException, IOException {
        Reference removed = removals.remove(reference, untag);
        new NamedTrees(trees).withdrawRemoved(removed);
        return removed;
    }

    /** Fails unless this machine owns the artifact. */
    public List<OldVersion> oldVersions(Reference artifact, int keep) throws AgentException, IOException {
        return removals.oldVersions(artifact, keep, uploads.get());
    }

    /** Frees the old versions that are not needed. Synchronized, so that concurrent pushes do not remove a version twice. */
    public synchronized PruneReport prune(Reference artifact, int keep, PruneListener listener)
            throws AgentException, IOException, InterruptedException {
        boolean isOwn = removals.isOwn(artifact);
        List<OldVersion> old = isOwn ? oldVersions(artifact, keep) : oldPushes(artifact, keep);
        List<OldVersion> unneeded =
                old.stream().filter(version -> version.neededFor() == null).toList();
        int done = 0;
        for (OldVersion version : unneeded.reversed()) {
            if (Thread.interrupted()) throw new InterruptedException("pruning " + artifact);
            if (isOwn) removeUninterruptibly(version.reference());
            else pushedCopiesOf(version.reference()).forEach(trees::remove);
            listener.progress(++done, unneeded.size());
        }
        return new PruneReport(
                unneeded,
                isOwn,
                old.stream().filter(version -> version.neededFor() != null).toList());
    }

    /** A writer's pruning leaves the versions listed, so it needs their only copies. */
    private List<OldVersion> oldPushes(Reference artifact, int keep)
            throws AgentException, IOException, InterruptedException {
        List<OldVersion> old = removals.oldVersionsAmong(artifact, keep, this::wasPushedHere, uploads.get());
        List<Reference> last = lastCopiesAmong(copy -> !copy.isDownloaded()
                && old.stream().anyMatch(version -> version.neededFor() == null && copy.isOf(version.reference())));
        return old.stream()
                .map(version -> last.contains(version.reference())
                        ? new OldVersion(version.reference(), version.number(), version.size(), OldVersion.ONLY_COPY)
                        : version)
                .toList();
    }

    /** The versions that would be lost with the snapshots that the words of {@code withdraw} name. */
    public List<Reference> lastCopies(List<String> words) throws InterruptedException {
        return lastCopiesAmong(copy -> copy.isWithdrawnBy(words));
    }

    private List<Reference> lastCopiesAmong(Predicate<ServedCopy> isDoomed) throws InterruptedException {
        List<Reference> last = new ArrayList<>();
        for (ServedCopy copy : new NamedTrees(trees).copies().filter(isDoomed).toList()) {
            if (copy.origin() == ServedCopy.Origin.SNAPSHOT
                    && !staysOnDisk(copy, isDoomed)
                    && removals.dependsOnThisMachine(copy.artifact(), copy.version(), copy.tree()))
                last.add(copy.reference());
        }
        return last;
    }

    /** Whether another snapshot that stays, or an unedited working copy, has the same tree. */
    private boolean staysOnDisk(ServedCopy copy, Predicate<ServedCopy> isDoomed) throws InterruptedException {
        if (trees.all().stream()
                .map(SharedTree::copy)
                .anyMatch(other -> other.origin() == ServedCopy.Origin.SNAPSHOT
                        && other.tree().equals(copy.tree())
                        && !isDoomed.test(other))) return true;
        for (FolderStatus folder : trees.workingCopies().list()) {
            boolean isWhole = folder.parts().stream()
                    .allMatch(part ->
                            part.tree().equals(copy.tree()) && part.path().isEmpty() && part.coversFolder());
            try {
                if (isWhole
                        && Files.exists(Path.of(folder.path()))
                        && trees.workingCopies().edits(folder).count() == 0) return true;
            } catch (AgentException | IOException e) {
                // A folder that cannot be read is no copy.
            }
        }
        return false;
    }

    /**
     * Prunes the versions that a watch has made. Of a version that was pushed by hand from its folder, only the serving ends.
     *
     * @return the numbers of the freed versions
     */
    public synchronized List<Long> pruneWatched(Reference artifact, Path folder, int keep, List<Long> made)
            throws AgentException, IOException {
        Predicate<SharedTree> isRetired =
                tree -> tree.isRetired() && tree.root().equals(folder);
        Predicate<SignedVersion> candidates = version -> made.contains(version.number())
                || pushedCopiesOf(ArtifactVersion.of(version).reference()).stream()
                        .anyMatch(isRetired);
        List<Long> freed = new ArrayList<>();
        for (OldVersion version : removals.oldVersionsAmong(artifact, keep, candidates, uploads.get())
                .reversed()) {
            if (version.neededFor() != null) continue;
            boolean isMade = made.contains(version.number());
            // The copy goes first: after a crash, the next pruning finds only the versions that the tracker still has.
            pushedCopiesOf(version.reference()).stream()
                    .filter(tree -> isMade || isRetired.test(tree))
                    .forEach(trees::remove);
            if (isMade && removals.isOwn(artifact)) remove(version.reference(), /* untag= */ false);
            freed.add(version.number());
        }
        return freed;
    }

    /** An interrupt during the request would leave a snapshot that no later pruning finds. */
    private void removeUninterruptibly(Reference version) throws AgentException, IOException {
        FutureTask<Reference> removal = new FutureTask<>(() -> remove(version, /* untag= */ false));
        CompletableFuture.runAsync(removal, Thread::startVirtualThread).join();
        if (removal.state() != Future.State.FAILED) return;
        switch (removal.exceptionNow()) {
            case AgentException e -> throw e;
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case Throwable e -> throw new IllegalStateException(e);
        }
    }

    /** A restored tracker may have given the number of a snapshot to another tree. */
    private boolean wasPushedHere(SignedVersion version) {
        return pushedCopiesOf(ArtifactVersion.of(version).reference()).stream()
                .anyMatch(tree -> tree.copy().tree().equals(version.tree()));
    }

    private List<SharedTree> pushedCopiesOf(Reference version) {
        return trees.all().stream()
                .filter(tree -> tree.copy().isOf(version) && !tree.copy().isDownloaded())
                .toList();
    }
}
