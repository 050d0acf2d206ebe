package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.folder.working.PrivateFolders;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copies of versions that this machine serves. It stores each in the home, and offers its index and body through the {@link Library}.
 *
 * <p>A new copy is recorded before it is served, and is served before the copies that it replaces are deleted. A crash can therefore leave
 * two records of one folder, and {@link #restore} keeps the later one. A push that has ended without the tracker's answer stays among the
 * {@link PendingCopies}, unserved, until {@link #confirm}. Removing a copy deletes its snapshot and cache, but never a file of the user's.
 *
 * <p>Thread-safe. Queries take no lock, so they can return a copy that is being removed. Opening such a copy throws an {@link IOException}.
 */
public final class SharedTrees implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SharedTrees.class);

    private final Path storeFolder;

    private final Library library;
    private final CacheBudget cacheBudget;
    private final WorkBudget work;
    private final AgentLog notices;

    /** The copies of all scopes, in the order in which they were added. */
    private final List<SharedTree> served = new CopyOnWriteArrayList<>();

    private final PendingCopies pending = new PendingCopies();
    private final KeyedLock<String> folderLocks = new KeyedLock<>();
    private final WorkingCopies workingCopies;
    private final WorkingCopyRecorder recorder;
    private volatile Supplier<List<PrivateFolders.Holder>> privateMounts = List::of;
    private volatile Runnable pushListener = () -> {};

    public SharedTrees(Path storeFolder, Library library, CacheBudget cacheBudget, WorkBudget work, AgentLog notices) {
        this.storeFolder = storeFolder;
        this.library = library;
        this.cacheBudget = cacheBudget;
        this.work = work;
        this.notices = notices;
        this.workingCopies = new WorkingCopies(storeFolder, this::followMove);
        this.recorder = new WorkingCopyRecorder(workingCopies);
    }

    /** Serves the copies of earlier runs, and deletes the metadata of pushes and downloads that were cut short. */
    public synchronized void restore() throws IOException {
        for (ServedCopyFolder copyFolder : ServedCopyFolder.list(storeFolder)) {
            if (copyFolder.isUnflushed() && copyFolder.hasRecord()) copyFolder.revertToPending();
            if (copyFolder.hasRecord()) load(copyFolder).ifPresent(copy -> serve(copy, copyFolder));
            else pending.keepOrDelete(copyFolder);
        }
        for (SharedTree tree : served) {
            if (isSuperseded(tree)) remove(tree);
        }
        RetiredCopies.restore(served);
        workingCopies.restore();
        recorder.catchUp(served, StoreFile.INDEXES.in(storeFolder));
    }

    /** Whether this machine also serves a content as an offer, which every machine can read. */
    public boolean isOffered(ContentId content) {
        return library.providers(content, Scope.PUBLIC).stream()
                .anyMatch(provider -> provider.reason() == Provider.Reason.FILE);
    }

    public List<SharedTree> all() {
        return List.copyOf(served);
    }

    KeyedLock<String> folderLocks() {
        return folderLocks;
    }

    public WorkingCopies workingCopies() {
        return workingCopies;
    }

    /** An agent that ends just after an update or a push has recorded the new version, but not yet deleted the former record. */
    private boolean isSuperseded(SharedTree tree) throws IOException {
        for (SharedTree other : served) {
            boolean isRival = other.copy().origin() == tree.copy().origin()
                    && other.copy().origin() != ServedCopy.Origin.SNAPSHOT
                    && other.copy().replaces(tree.copy())
                    && !(tree.copy().retires(other.copy())
                            && tree.copy().version() > other.copy().version());
            if (isRival && other.folder().savedAt().compareTo(tree.folder().savedAt()) > 0) return true;
        }
        return false;
    }

    private static Optional<ServedCopy> load(ServedCopyFolder copyFolder) {
        try {
            return Optional.of(copyFolder.load());
        } catch (IOException e) {
            log.warn("the tree in {} is not served: {}", copyFolder.path(), e.toString());
            return Optional.empty();
        }
    }

    /** Creates the folder for a copy that is about to be added. The caller deletes it if that fails. */
    public ServedCopyFolder createFolder(boolean isPrivate) throws IOException {
        return ServedCopyFolder.create(storeFolder, isPrivate);
    }

    /** Makes this machine's downloads of a tree wait until the result is closed, so that they find its copy. */
    public Library.Registration expect(ContentId body) {
        return library.expect(body);
    }

    /**
     * Stores and serves a copy whose folder is complete and synced, in place of the copies that it makes obsolete.
     *
     * @param event what the working copy at its path records; null if the path is none
     */
    public void add(ServedCopy copy, ServedCopyFolder copyFolder, @Nullable FolderEvent event) throws IOException {
        pending.discard(entry -> copy.replaces(entry.copy()));
        store(copy, copyFolder);
        recorder.record(copy, copyFolder, event);
    }

    CacheBudget cacheBudget() {
        return cacheBudget;
    }

    public Optional<SharedTree> servedFrom(ServedCopyFolder copyFolder) {
        return served.stream().filter(tree -> tree.folder().equals(copyFolder)).findFirst();
    }

    /** Sets what runs whenever a pushed copy is added. It must not block. */
    public void onPushed(Runnable listener) {
        pushListener = listener;
    }

    public PendingCopies pending() {
        return pending;
    }

    /** Serves a pending copy whose version exists, unless a later push or a withdrawal has discarded it. */
    public void confirm(PendingCopies.Entry entry) throws IOException {
        synchronized (pending) {
            if (!pending.take(entry)) return;
            pending.discard(other ->
                    other.since().isBefore(entry.since()) && entry.copy().replaces(other.copy()));
            store(entry.copy(), entry.folder());
            recorder.recordLate(entry);
        }
    }

    private void store(ServedCopy copy, ServedCopyFolder copyFolder) throws IOException {

        withdrawals().remove(copy.tree(), Path.of(copy.path()));
        List<SharedTree> moved = movedTo(
                Path.of(copy.path()),
                other -> other.artifact().equals(copy.artifact()) && copy.replacesInSamePlace(other));
        boolean isPushed = !copy.isDownloaded();
        List<SharedTree> obsolete;
        synchronized (this) {
            obsolete = served.stream()
                    .filter(other -> copy.replaces(other.copy()) || moved.contains(other))
                    .toList();
            copyFolder.save(copy);
            SharedTree tree = new SharedTree(copy, copyFolder, cacheBudget, work, this::heldChanged);
            tree.postponeFirstCheck();
            obsolete.reversed().forEach(tree::inheritCache);
            if (!isPushed && tree.isCached() && obsolete.isEmpty()) shareCacheOfLastPush(tree);
            RetiredCopies retired = RetiredCopies.of(tree, served);
            retired.shareCache();
            retired.retire();
            // If the index went ahead, the body would wait for the next announcement. A download has announced both
            // already.
            try (Library.Registration _ = isPushed ? library.batch() : () -> {}) {
                serve(tree);
                obsolete.forEach(this::stopServing);
            }
        }
        obsolete.forEach(tree -> tree.folder().delete());
        if (isPushed) pushListener.run();
    }

    private void shareCacheOfLastPush(SharedTree download) {
        pushed().reversed().stream()
                .filter(tree -> tree.root().equals(download.root())
                        && !tree.isRetired()
                        && tree.copy().scope().equals(download.copy().scope()))
                .findFirst()
                .ifPresent(tree -> download.cache().share(tree.cache()));
    }

    /** Serves the copies of a folder from its new path. */
    private void followMove(ArtifactId artifact, Path from, Path to) throws IOException {
        for (SharedTree tree : served) {
            if (tree.root().equals(from) && tree.copy().artifact().equals(artifact))
                replace(tree, tree.copy().movedTo(to));
        }
    }

    /** Returns the private copies. */
    public List<PrivateFolders.Holder> privateCopies() {
        Stream<PrivateFolders.Holder> whole = served.stream()
                .filter(tree -> tree.copy().scope().isPrivate())
                .map(tree -> new PrivateFolders.Holder(
                        tree.copy().artifact(),
                        tree.copy().version(),
                        Path.of(tree.copy().path()),
                        tree.folder().metadata(),
                        tree.copy().selection()));
        return Stream.concat(whole, privateMounts.get().stream()).toList();
    }

    /** Makes mounts count among the {@link #privateCopies}, so that a review knows the files that were copied out of them. */
    public void countAsPrivate(Supplier<List<PrivateFolders.Holder>> mounts) {
        privateMounts = mounts;
    }

    /**
     * Returns the copies that were pushed from or downloaded to a real path, or else those whose path is now a link to it.
     *
     * @param condition also limits the paths that are resolved, since any may be on a network folder that does not answer
     */
    public List<SharedTree> at(Path path, Predicate<ServedCopy> condition) {
        List<SharedTree> recorded = served.stream()
                .filter(tree -> tree.copy().path().equals(path.toString()) && condition.test(tree.copy()))
                .toList();
        return recorded.isEmpty() ? movedTo(path, condition) : recorded;
    }

    private List<SharedTree> movedTo(Path path, Predicate<ServedCopy> candidates) {
        return served.stream()
                .filter(tree -> candidates.test(tree.copy()) && tree.realRoot().equals(path))
                .toList();
    }

    Withdrawals withdrawals() {
        return new Withdrawals(StoreFile.WITHDRAWN.in(storeFolder));
    }

    public List<SharedTree> pushed() {
        return served.stream().filter(tree -> !tree.copy().isDownloaded()).toList();
    }

    /** The name under which notices mention the index or the body of a tree. */
    public Optional<String> nameOf(ContentId content) {
        for (SharedTree tree : served) {
            if (tree.content().equals(content))
                return Optional.of(tree.copy().reference().toString());
            if (FileProvider.idOf(tree.copy().artifact(), tree.copy().scope()).equals(content))
                return Optional.of("files of " + tree.copy().artifact());
            if (tree.hasPatch(content))
                return Optional.of("the patch of " + tree.copy().reference());
            if (tree.metadata().stream().anyMatch(source -> source.content().equals(content)))
                return Optional.of("the index of " + tree.copy().reference());
        }
        return Optional.empty();
    }

    synchronized void replace(SharedTree tree, ServedCopy changed) throws IOException {
        if (!served.contains(tree)) return;
        tree.folder().save(changed);
        stopServing(tree);
        serve(changed, tree.folder());
        if (tree.isRetired()) RetiredCopies.restore(served);
    }

    void remove(SharedTree tree) {
        synchronized (this) {
            if (!served.contains(tree)) return;

            stopServing(tree);
        }
        tree.folder().delete();
    }

    private void serve(ServedCopy copy, ServedCopyFolder copyFolder) {
        serve(new SharedTree(copy, copyFolder, cacheBudget, work, this::heldChanged));
    }

    private void serve(SharedTree tree) {
        served.add(tree);
        tree.providers().forEach(library::serve);
    }

    private void stopServing(SharedTree tree) {
        served.remove(tree);
        tree.providers().forEach(library::withdraw);
        tree.close();
    }

    private void heldChanged(SharedTree tree, @Nullable String changedPath) {
        library.announce(tree.content());
        if (changedPath == null) return;
        String why = "has changed at " + changedPath
                + " (only its unchanged files are served; push it again to share it as it is now)";
        tellPublisher(tree.copy(), why, /* partly= */ true);
    }

    /** Receivers may edit and delete their copies freely, so only the publisher is told. A watch reports by itself. */
    void tellPublisher(ServedCopy copy, String why, boolean partly) {
        if (copy.isDownloaded() || copy.watched() != null) log.info("{} in {} {}", copy.reference(), copy.path(), why);
        else
            notices.tell(new Notice.Unshared(
                    copy.reference().toString(), copy.path(), copy.body().toString(), why, partly));
    }

    @Override
    public void close() {
        served.forEach(SharedTree::close);
    }
}
