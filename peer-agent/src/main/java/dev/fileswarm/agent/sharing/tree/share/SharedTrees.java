package dev.fileswarm.agent.sharing.tree.share;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.sharing.people.AgentLog;
import dev.fileswarm.agent.sharing.tree.work.FolderEvent;
import dev.fileswarm.agent.sharing.tree.work.PrivateFolders;
import dev.fileswarm.agent.sharing.tree.work.WorkingCopies;
import dev.fileswarm.agent.swarm.library.FileCheck;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pushed and received trees, which the home stores and the {@link Library} serves. Thread-safe. */
public final class SharedTrees implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SharedTrees.class);

    /** Reading more files a second time would make a push about a quarter slower. */
    private static final int MAX_FILES_OF_AWAITED_FILL = 10_000;

    private final Path storeFolder;

    private final Library library;
    private final CacheBudget cacheBudget;
    private final AgentLog notices;

    /** The copies of all scopes, in the order in which they were added. */
    private final List<SharedTree> served = new CopyOnWriteArrayList<>();

    private final PendingCopies pending = new PendingCopies();
    private final WorkingCopies workingCopies;
    private final CopyRecorder recorder;

    public SharedTrees(Path storeFolder, Library library, CacheBudget cacheBudget, AgentLog notices) {
        this.storeFolder = storeFolder;
        this.library = library;
        this.cacheBudget = cacheBudget;
        this.notices = notices;
        this.workingCopies = new WorkingCopies(storeFolder, this::followMove);
        this.recorder = new CopyRecorder(workingCopies);
    }

    /** Serves the copies of earlier runs, and deletes the metadata of pushes and downloads that were cut short. */
    public synchronized void restore() throws IOException {
        for (CopyFolder copyFolder : CopyFolder.list(storeFolder)) {
            if (copyFolder.hasRecord()) load(copyFolder).ifPresent(copy -> serve(copy, copyFolder));
            else pending.keepOrDelete(copyFolder);
        }
        for (SharedTree tree : served) {
            if (isSuperseded(tree)) remove(tree);
        }
        workingCopies.restore();
        recorder.catchUp(served, StoreFile.INDEXES.in(storeFolder));
    }

    public WorkingCopies workingCopies() {
        return workingCopies;
    }

    /** An agent that ends just after an update or a push has recorded the new version, but not yet deleted the former record. */
    private boolean isSuperseded(SharedTree tree) throws IOException {
        for (SharedTree other : served) {
            boolean isRival = other.copy().origin() == tree.copy().origin()
                    && other.copy().origin() != TreeCopy.Origin.SNAPSHOT
                    && other.copy().replaces(tree.copy());
            if (isRival && other.folder().savedAt().compareTo(tree.folder().savedAt()) > 0) return true;
        }
        return false;
    }

    /** Returns the words of {@code withdraw} that name no copy, for a home whose agent is not running. */
    public static List<String> namingNoStoredTree(Path storeFolder, List<String> words) throws IOException {
        List<TreeCopy> copies = new ArrayList<>(StoredTrees.list(storeFolder));
        for (CopyFolder folder : CopyFolder.list(storeFolder)) folder.pending().ifPresent(copies::add);
        return words.stream()
                .filter(word -> copies.stream().noneMatch(copy -> copy.isNamedBy(word)))
                .toList();
    }

    private static Optional<TreeCopy> load(CopyFolder copyFolder) {
        try {
            return Optional.of(copyFolder.load());
        } catch (IOException e) {
            log.warn("the tree in {} is not served: {}", copyFolder.path(), e.toString());
            return Optional.empty();
        }
    }

    /** Creates the folder for a copy that is about to be added. The caller deletes it if that fails. */
    CopyFolder createFolder(boolean isPrivate) throws IOException {
        return CopyFolder.create(storeFolder, isPrivate);
    }

    /** Makes this machine's downloads of a tree wait until the result is closed, so that they find its copy. */
    Library.Registration expect(ContentId body) {
        return library.expect(body);
    }

    /**
     * Stores and serves a copy whose folder is complete and synced, in place of the copies that it makes obsolete.
     *
     * @param event what the working copy at its path records; null if the path is none
     */
    void add(TreeCopy copy, CopyFolder copyFolder, @Nullable FolderEvent event) throws IOException {
        discardPending(entry -> copy.replaces(entry.copy()));
        store(copy, copyFolder);
        recorder.record(copy, copyFolder, event);
    }

    /**
     * Fills the cache of a copy that has just been added, and waits unless it has very many files: the next command may edit them.
     * Folders that are gone give up theirs if space is short.
     *
     * @param afresh whether to distrust what earlier pushes have cached
     */
    CacheCoverage fillCache(CopyFolder copyFolder, long fileCount, boolean afresh) {
        for (SharedTree tree : served) {
            if (tree.copy().missingSinceMillis() != 0 && cacheBudget.isShort()) tree.clearCache();
        }
        SharedTree added = servedFrom(copyFolder).orElse(null);
        if (added == null) return CacheCoverage.NONE;
        if (afresh) added.clearCache();
        if (fileCount <= MAX_FILES_OF_AWAITED_FILL || cacheBudget.isZero()) return added.fillCache();

        Thread.ofPlatform().name("fill cache").daemon().start(added::fillCache);
        return CacheCoverage.FILLING;
    }

    private Optional<SharedTree> servedFrom(CopyFolder copyFolder) {
        return served.stream().filter(tree -> tree.folder().equals(copyFolder)).findFirst();
    }

    PendingCopies pending() {
        return pending;
    }

    /** Serves a pending copy whose version exists, unless a later push or a withdrawal has discarded it. */
    void confirm(PendingCopies.Entry entry) throws IOException {
        synchronized (pending) {
            if (!pending.take(entry)) return;
            pending.discard(other ->
                    other.since().isBefore(entry.since()) && entry.copy().replaces(other.copy()));
            store(entry.copy(), entry.folder());
            recorder.recordLate(entry);
        }
        servedFrom(entry.folder()).ifPresent(SharedTree::fillCache);
    }

    /** Waits for {@link #confirm}, so that a matching copy is afterwards either gone or among the served ones. */
    private List<TreeCopy> discardPending(Predicate<PendingCopies.Entry> condition) {
        synchronized (pending) {
            return pending.discard(condition);
        }
    }

    private void store(TreeCopy copy, CopyFolder copyFolder) throws IOException {

        withdrawals().remove(copy.tree(), Path.of(copy.path()));
        List<SharedTree> moved = movedTo(
                Path.of(copy.path()),
                other -> other.artifact().equals(copy.artifact()) && copy.replacesInSamePlace(other));
        List<SharedTree> obsolete;
        synchronized (this) {
            obsolete = served.stream()
                    .filter(other -> copy.replaces(other.copy()) || moved.contains(other))
                    .toList();
            copyFolder.save(copy);
            SharedTree tree = new SharedTree(copy, copyFolder, cacheBudget, this::heldChanged);
            tree.postponeFirstCheck();
            obsolete.forEach(tree::inheritCache);
            serve(tree);
        }
        obsolete.forEach(this::remove);
    }

    /** Serves the copies of a folder from its new path. */
    private void followMove(String artifact, Path from, Path to) throws IOException {
        for (SharedTree tree : served) {
            if (tree.root().equals(from) && tree.copy().artifact().equals(artifact))
                replace(tree, tree.copy().movedTo(to));
        }
    }

    /** The snapshot most likely to have files of a push: the newest of an artifact of that name, or else of that path. */
    Optional<SharedTree> newestSnapshot(ArtifactName name, Path path) {
        Predicate<SharedTree> hasName = tree -> tree.copy().artifact().endsWith("/" + name.value());
        return served.stream()
                .filter(tree -> tree.copy().origin() == TreeCopy.Origin.SNAPSHOT)
                .filter(hasName.or(tree -> tree.copy().path().equals(path.toString())))
                .max(Comparator.comparing(hasName::test)
                        .thenComparingLong(tree -> tree.copy().version()));
    }

    /** The patch that a copy of this version has. */
    Optional<PatchFile> patchOf(String reference) {
        return served.stream()
                .filter(tree -> tree.copy().reference().equals(reference))
                .flatMap(tree -> tree.folder().patch().stream())
                .findFirst();
    }

    /** The cut list that a copy of this version has. */
    Optional<MetadataSource> cutListOf(String reference) {
        return served.stream()
                .filter(tree -> tree.copy().reference().equals(reference))
                .flatMap(tree -> tree.metadata().stream().skip(1))
                .findFirst();
    }

    /** Returns the private copies. */
    public List<PrivateFolders.Holder> privateCopies() {
        return served.stream()
                .filter(tree -> tree.copy().scope().isPrivate())
                .map(tree -> new PrivateFolders.Holder(
                        tree.copy().artifact(),
                        tree.copy().version(),
                        Path.of(tree.copy().path()),
                        tree.folder().metadata()))
                .toList();
    }

    /**
     * Returns the copies that were pushed from or downloaded to a real path, or else those whose path is now a link to it.
     *
     * @param condition also limits the paths that are resolved, since any may be on a network folder that does not answer
     */
    List<SharedTree> at(Path path, Predicate<TreeCopy> condition) {
        List<SharedTree> recorded = served.stream()
                .filter(tree -> tree.copy().path().equals(path.toString()) && condition.test(tree.copy()))
                .toList();
        return recorded.isEmpty() ? movedTo(path, condition) : recorded;
    }

    private List<SharedTree> movedTo(Path path, Predicate<TreeCopy> candidates) {
        return served.stream()
                .filter(tree -> candidates.test(tree.copy()) && tree.realRoot().equals(path))
                .toList();
    }

    /** Whether all of the tree is served from this path. */
    boolean isServed(String treeId, Path path) {
        return served.stream()
                .anyMatch(tree -> tree.copy().tree().equals(treeId)
                        && tree.root().equals(path)
                        && tree.held().isComplete());
    }

    /** Forgets the copies that were downloaded to a path. */
    void forgetDownloadsAt(Path path) {
        at(
                        path,
                        copy -> copy.origin() == TreeCopy.Origin.DOWNLOADED
                                && Path.of(copy.path()).endsWith(path.getFileName()))
                .forEach(this::remove);
    }

    /** Whether a word of {@code withdraw} names a copy. */
    public boolean has(String word) {
        return copies().anyMatch(copy -> copy.isNamedBy(word));
    }

    private Stream<TreeCopy> copies() {
        return Stream.concat(
                served.stream().map(SharedTree::copy),
                pending.newestFirst().stream().map(PendingCopies.Entry::copy));
    }

    /**
     * Stops serving the copies that the words name. Pushed and downloaded files are not touched. A snapshot is deleted, and
     * may be the last copy of its version, so a path or a bare name leaves it alone.
     */
    public List<Share> withdraw(List<String> words) {
        List<Share> withdrawn = new ArrayList<>();
        discardPending(entry -> entry.copy().isWithdrawnBy(words)).forEach(copy -> withdrawn.add(shareOf(copy)));
        for (SharedTree tree : served) {
            TreeCopy copy = tree.copy();
            if (!copy.isWithdrawnBy(words)) continue;
            if (copy.origin() == TreeCopy.Origin.DOWNLOADED) withdrawals().add(copy.tree(), tree.realRoot());
            remove(tree);
            withdrawn.add(shareOf(copy));
        }
        return withdrawn;
    }

    Withdrawals withdrawals() {
        return new Withdrawals(StoreFile.WITHDRAWN.in(storeFolder));
    }

    /** Returns the copies in which a changed file has been noticed. */
    public List<Share> changed() {
        return served.stream()
                .filter(SharedTree::hasChanged)
                .map(tree -> shareOf(tree.copy()))
                .toList();
    }

    private static Share shareOf(TreeCopy copy) {
        ContentId body = ContentId.parse(copy.body());
        return new Share(
                copy.reference(), copy.body(), body.sizeBytes(), body.layout().chunkCount(), copy.path());
    }

    /** Fails if the words name a snapshot, which {@link #withdraw} has left alone. */
    public void requireNoSnapshot(List<String> words) throws AgentException {
        for (TreeCopy copy : copies().toList()) {
            if (words.stream().noneMatch(copy::isNamedBy)) continue;
            throw ErrorCode.BAD_REFERENCE.exception(
                    copy.reference() + " is served from a snapshot, which withdrawing deletes",
                    "to confirm, name it as " + copy.reference() + ", or all its versions as " + copy.artifact());
        }
    }

    /** Says what has happened to the files from which a version was pushed; empty if all are still served, or if it was not. */
    public Optional<String> changeSincePush(String reference) {
        return served.stream()
                .filter(tree -> tree.copy().origin() != TreeCopy.Origin.DOWNLOADED
                        && tree.copy().isNamedExactlyBy(reference))
                .flatMap(tree -> tree.copy().missingSinceMillis() != 0
                        ? Stream.of(tree.root() + " has disappeared")
                        : tree.changedFile().map(file -> file + " in " + tree.root() + " has changed").stream())
                .findFirst();
    }

    public int countPushed() {
        return pushed().size();
    }

    List<SharedTree> pushed() {
        return served.stream()
                .filter(tree -> tree.copy().origin() != TreeCopy.Origin.DOWNLOADED)
                .toList();
    }

    /** The name under which notices mention the index or the body of a tree. */
    public Optional<String> nameOf(ContentId content) {
        for (SharedTree tree : served) {
            if (tree.content().equals(content)) return Optional.of(tree.copy().reference());
            if (tree.hasPatch(content))
                return Optional.of("the patch of " + tree.copy().reference());
            if (tree.metadata().stream().anyMatch(source -> source.content().equals(content)))
                return Optional.of("the index of " + tree.copy().reference());
        }
        return Optional.empty();
    }

    /**
     * Looks for changed, missing and restored files. Call it periodically from a thread that may block.
     *
     * @param evenIfNotDue whether to check the files of a large tree too, which is otherwise done rarely
     */
    public void recheck(boolean evenIfNotDue) {
        workingCopies.prune();
        for (SharedTree tree : served) {
            try {
                if (trackPresence(tree)) tree.maintain(evenIfNotDue);
            } catch (IOException | UncheckedIOException e) {
                log.warn("cannot check {}: {}", tree.copy().reference(), e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Records that the root of a copy has gone or come back. Returns whether it is there as before. */
    private boolean trackPresence(SharedTree tree) throws IOException {
        TreeCopy copy = tree.copy();
        boolean isPresent = Files.exists(tree.root());
        long nowMillis = System.currentTimeMillis();
        if (copy.missingSinceMillis() == 0) {
            if (isPresent) return true;
            replace(tree, copy.missingSince(nowMillis));
            tellPublisher(copy, "is gone from the disk (shared again if it comes back)", /* partly= */ false);
        } else if (isPresent) {
            replace(tree, copy.missingSince(0));
        } else if (nowMillis - copy.missingSinceMillis() > FileCheck.KEEP_MISSING.toMillis()) {
            remove(tree);
        }
        return false;
    }

    private synchronized void replace(SharedTree tree, TreeCopy changed) throws IOException {
        if (!served.contains(tree)) return;
        tree.folder().save(changed);
        stopServing(tree);
        serve(changed, tree.folder());
    }

    void remove(SharedTree tree) {
        synchronized (this) {
            if (!served.contains(tree)) return;

            stopServing(tree);
        }
        delete(tree.folder());
    }

    /** A folder that cannot be deleted now is tried again at the next start. */
    static void delete(CopyFolder copyFolder) {
        try {
            copyFolder.delete();
        } catch (IOException e) {
            log.warn("cannot delete {}: {}", copyFolder.path(), e.toString());
        }
    }

    private void serve(TreeCopy copy, CopyFolder copyFolder) {
        serve(new SharedTree(copy, copyFolder, cacheBudget, this::heldChanged));
    }

    private void serve(SharedTree tree) {
        served.add(tree);
        tree.holds().forEach(library::serve);
    }

    private void stopServing(SharedTree tree) {
        served.remove(tree);
        tree.holds().forEach(library::withdraw);
        tree.close();
    }

    private void heldChanged(SharedTree tree, @Nullable String changedPath) {
        library.announce(tree.content());
        if (changedPath == null) return;
        tellPublisher(
                tree.copy(),
                "has changed at " + changedPath
                        + " (only its unchanged files are served; push it again to share it as it is now)",
                /* partly= */ true);
    }

    /** Receivers may edit and delete their copies freely, so only the publisher is told. */
    private void tellPublisher(TreeCopy copy, String why, boolean partly) {
        if (copy.origin() == TreeCopy.Origin.DOWNLOADED) log.info("{} in {} {}", copy.reference(), copy.path(), why);
        else notices.tell(new Notice.Unshared(copy.reference(), copy.path(), copy.body(), why, partly));
    }

    @Override
    public void close() {
        served.forEach(SharedTree::close);
    }
}
