package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.download.partial.FormerFiles;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Condition;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Version;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus.Leftover;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Removes versions from a subscribed folder. Not thread-safe. */
public final class Retention {
    private final SubscribedFolder folder;
    private final int keep;
    private final VersionStore store;
    private final VersionsInUse inUse;
    private final AttachPoint point;

    Retention(SubscribedFolder folder, int keep, VersionStore store, VersionsInUse inUse) {
        this.folder = folder;
        this.keep = keep;
        this.store = store;
        this.inUse = inUse;
        this.point = new AttachPoint(folder.path());
    }

    /** Deletes the unfinished downloads of all but the wanted versions. */
    void discardUnfinished(Set<Long> wanted) throws IOException, InterruptedException {
        for (Version version : unfinished(wanted)) remove(version);
    }

    /** Deletes what only a later version could use, once the subscription has ended. */
    public void discardPreparations() throws IOException, InterruptedException {
        discardUnfinished(Set.of());
        Folders.deleteEvenIfReadOnly(folder.spare().path());
    }

    /** Like {@link #discardUnfinished}, but the data of the newest ones stays as a source for the next download. */
    void stopUnfinished(Set<Long> wanted) throws IOException, InterruptedException {
        int kept = 0;
        for (Version version : unfinished(wanted).reversed()) {
            if (kept < FormerFiles.MAX_OVERTAKEN && store.stopDownload(version)) kept++;
            else remove(version);
        }
    }

    private List<Version> unfinished(Set<Long> wanted) {
        return folder.state().versions().stream()
                .filter(version -> version.condition() == Condition.INCOMPLETE && !wanted.contains(version.number()))
                .toList();
    }

    boolean hasSurplus(Set<Long> wanted) {
        return !folder.state().surplus(keep, wanted).isEmpty();
    }

    /** Applies the retention rule, and returns what it had to leave. That is tried again next time. */
    public List<Leftover> prune(Set<Long> wanted) throws IOException, InterruptedException {
        List<Leftover> leftovers = new ArrayList<>();
        FileUsage usage = FileUsage.current();
        List<Version> surplus = folder.state().surplus(keep, wanted);
        for (Version version : folder.state().versions()) {
            if (surplus.contains(version)) removeUnlessUsed(version, usage).ifPresent(leftovers::add);
            else if (point.isOffered(version.number())) observe(folder.folderOf(version.number()));
        }
        return leftovers;
    }

    /** The grace period of a version also runs while it is not surplus. */
    private void observe(Path version) {
        try (FolderLock lock = FolderLock.tryExclusive(version)) {
            inUse.observe(version, lock);
        }
    }

    private Optional<Leftover> removeUnlessUsed(Version version, FileUsage usage)
            throws IOException, InterruptedException {
        Path path = folder.folderOf(version.number());
        Optional<String> use =
                version.condition() == Condition.COMPLETE ? usage.useOf(path).reasonToKeep() : Optional.empty();
        Optional<String> reason;
        try (FolderLock lock = FolderLock.tryExclusive(path)) {
            Optional<String> lockedUse = inUse.observe(path, lock);
            if (use.isEmpty()) use = lockedUse;
            if (use.isEmpty() && version.condition() == Condition.COMPLETE && !isLinked(version))
                store.giveToHistory(version);
            reason = use.isPresent() ? use : remove(version);
        } catch (IOException e) {
            reason = Optional.of("it cannot be removed: " + Reasons.of(e).text());
        }
        if (reason.isEmpty()) return Optional.empty();
        return Optional.of(new Leftover(path.toString(), sizeOf(path), use.isPresent(), reason.get()));
    }

    private boolean isLinked(Version version) throws IOException {
        return SubscribedFolder.linkedVersion(folder.path()).equals(Optional.of(version.number()));
    }

    /** Returns why the version's folder stays. */
    private Optional<String> remove(Version version) throws IOException, InterruptedException {
        if (isLinked(version)) return Optional.of("current points to it");
        point.withdraw(version.number());
        store.discardPartialData(version);
        store.deleteFiles(version);
        store.stopServing(version);
        boolean isGone = VersionFiles.deleteIfEmpty(folder.folderOf(version.number()));
        // If the entry comes back after a power cut, the next pass removes it again.
        folder.saveRepeatable(
                isGone
                        ? folder.state().without(version.number())
                        : folder.state().with(version.in(Condition.REMNANT)));
        return isGone ? Optional.empty() : Optional.of("it has files that Fileswarm cannot tell to be its own");
    }

    private static long sizeOf(Path path) throws IOException {
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(path, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes.get();
    }
}
