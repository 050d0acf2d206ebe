package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.FileReads;
import dev.fileswarm.agent.sync.disk.FolderAudit;
import dev.fileswarm.agent.sync.disk.PathReview;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.Staging;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.plan.Member;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.plan.Tag;
import dev.fileswarm.agent.sync.remote.ChainTag;
import dev.fileswarm.agent.sync.remote.Lender;
import dev.fileswarm.agent.sync.remote.ServedCheckpoint;
import dev.fileswarm.agent.sync.remote.Serving;
import dev.fileswarm.agent.sync.remote.SyncFetches;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncCache;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * An open table, and all that works on it. After a failure of the table, the {@link SyncLoop} closes it and opens another. Only the loop's
 * thread uses it, except where a method says otherwise.
 */
@NullMarked
final class SyncSession implements AutoCloseable {
    static final String TABLE = "table.mv";
    static final String CHECKPOINTS = "checkpoint";
    static final int MAX_DELETED_FILES = 500;

    /** The loop, as the session's parts see it. */
    interface Host {
        SyncRecord record();

        /** Changes the record in memory. It is stored when the folder rests. */
        void update(UnaryOperator<SyncRecord> change);

        void saveRecord();

        /** Whether a command is waiting for the sync. */
        boolean hasCommand();

        /** While the loop's thread holds this monitor, nothing interrupts it. */
        Object interruptLock();

        /** Hears that another member asks for a file. Any thread may call it. */
        void memberAsks();

        /** Brings history and the working copy up to date with the table. Any other thread than the loop's may call it. */
        void export();

        /** Runs a task on the loop's thread. Any thread may call it. */
        void post(Runnable task);
    }

    final PathTable table;
    final Replica replica;
    final ChainTag tag;
    final DiskFolder disk;
    final FileReads reads;
    final PathReview review;
    final SyncFetches fetches;
    final SyncSources sources;
    final Chronicle chronicle;
    final Lender lender;

    /** What has been left out while a command was waiting. */
    final Map<LeftOutReason, PathList.Builder> leftOut = new EnumMap<>(LeftOutReason.class);

    private final SyncParts parts;
    private final Host host;
    private final SyncRecord sync;
    private final StoredTable file;
    private final SyncCache cache;
    private final Serving serving;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private volatile @Nullable ArtifactVersion version;
    private volatile boolean isClosed;
    private @Nullable ContentId body;

    SyncSession(SyncParts parts, Host host, Path home, SyncTiming timing, RecentChanges changes)
            throws AgentException, IOException, InterruptedException {
        this.parts = parts;
        this.host = host;
        this.sync = host.record();
        Path root = sync.folder();
        boolean isOpen = false;
        try {
            this.file = open(StoredTable.open(home.resolve(TABLE)));
            this.table = new PathTable(file);
            this.version = file.version().orElse(null);
            this.cache = new SyncCache(home.resolve("cache"), parts.room());
            ServedCheckpoint checkpoints =
                    open(new ServedCheckpoint(home.resolve(CHECKPOINTS), parts.chains(), parts.library()));
            this.chronicle = open(new Chronicle(parts, sync, file, cache, checkpoints));
            this.review =
                    new PathReview(root, sync.artifact(), parts.publisher().privateFolders());
            this.reads = open(new FileReads(
                    new FileReads.Parts(root, timing, changes, review, cache, parts.hashes(), this::isWriter),
                    this::hashed));
            this.disk = new DiskFolder(
                    new DiskFolder.Parts(root, table, reads, review, parts.recorder(), this::tell, new FolderOwner()));
            this.lender = open(new Lender(sync.artifact(), parts.history(), home.resolve("lent"), new LoanTerms()));
            this.serving = open(new Serving(sync.artifact(), parts.transfers(), parts.hashes(), new Served()));
            this.fetches = open(new SyncFetches(new SyncFetches.Parts(
                    new Staging(root),
                    timing,
                    parts.clock(),
                    parts.room(),
                    parts.history(),
                    content -> table.holding(content).findAny().isPresent(),
                    this::findLocally,
                    this::findSimilar,
                    this::supplyChanged)));
            this.sources = new SyncSources(parts, sync.artifact(), timing, fetches, cache);
            this.tag = new ChainTag(
                    sync, parts.artifacts(), parts.chains(), parts.history(), checkpoints, new TagListener());

            parts.recorder().recover(root, this::tell);
            if (table.state().marker() == 0)
                table.update(state -> state.selecting(sync.selection(), /* narrows= */ false));
            if (sync.adopts()) adopt();
            Deletions.Limits limits =
                    new Deletions.Limits(MAX_DELETED_FILES, parts.history().minBudgetBytes());
            this.replica = new Replica(
                    new Member(parts.machine().value(), table, disk, tag, sources, limits, InstantSource.system()),
                    isWriter() ? Replica.Role.WRITER : Replica.Role.READER);
            dispatchFetches();
            isOpen = true;
        } finally {
            if (!isOpen) close();
        }
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.push(part);
        return part;
    }

    private void adopt() throws IOException, InterruptedException {
        LeftFile.deleteStagedFor(sync.folder());
        if (table.state().marker() == 0) Adoption.run(parts, sync, table, disk);
        if (isWriter()) chronicle.cacheAll();
        host.update(SyncRecord::adopted);
    }

    boolean isWriter() {
        return host.record().role() == SyncRole.WRITER;
    }

    /** The signed record of the table's head, or of a version near it. Thread-safe. */
    Optional<ArtifactVersion> version() {
        return Optional.ofNullable(version);
    }

    /** Thread-safe. */
    boolean isTracked(String path) {
        return file.ask(() -> table.get(path).isTracked()).orElse(true);
    }

    void askForTag() {
        tag.askNext();
        replica.tagMayHaveMoved();
    }

    /** Examines paths that may have changed. */
    void look(List<String> paths) {
        if (!paths.isEmpty()) disk.forgetRules();
        if (paths.contains(RecentChanges.ALL)) replica.lookAtAll();
        else replica.look(paths);
    }

    /** Looks for changes without events on another thread, and gives their paths to the listener on the loop's. */
    void audit(Consumer<List<String>> listener) {
        StoredTable.Frozen rows = file.freeze();
        Thread.ofPlatform().daemon().name("audit a synced folder").start(() -> {
            List<String> changed = findChanges(rows);
            host.post(() -> listener.accept(changed));
        });
    }

    private List<String> findChanges(StoredTable.Frozen rows) {
        try (rows) {
            return FolderAudit.findChanges(sync.folder(), rows, () -> isClosed);
        } catch (MVStoreException closedOrDamaged) {
            return List.of(RecentChanges.ALL);
        }
    }

    void step() throws AgentException, IOException, InterruptedException {
        try {
            replica.step();
        } finally {
            tag.newest()
                    .filter(this::isHead)
                    .filter(newest -> !newest.equals(version))
                    .ifPresent(this::setVersion);
            body = tag.body().orElse(body);
            dispatchFetches();
        }
    }

    private boolean isHead(ArtifactVersion other) {
        TableState.Head head = table.state().head();
        return head != null && head.id().tree().equals(other.tree());
    }

    private void setVersion(ArtifactVersion signed) {
        version = signed;
        file.setVersion(signed);
    }

    void dispatchFetches() {
        tag.newest().or(this::version).ifPresent(signed -> fetches.dispatch(serving.follow(signed.scope(), body)));
    }

    /** The paths that {@link #retryFetches} and {@link #retryObstacles} look at. */
    long countWaiting() {
        return Stream.of(
                        Obstacle.Reason.FETCHING,
                        Obstacle.Reason.NO_SOURCE,
                        Obstacle.Reason.NO_ROOM,
                        Obstacle.Reason.NOT_WRITABLE,
                        Obstacle.Reason.UNREADABLE)
                .mapToLong(table::count)
                .sum();
    }

    void retryFetches() throws IOException {
        fetches.review(content -> table.wanting(content).findAny().isPresent());
        dispatchFetches();
    }

    /** No event says that a disk has room again, or that an ignore file was closed. */
    void retryObstacles() {
        Stream.of(Obstacle.Reason.NOT_WRITABLE, Obstacle.Reason.NO_ROOM).forEach(replica::retry);
        disk.forgetRules();
        for (PathRow row : table.waitingFor(Obstacle.Reason.UNREADABLE).toList()) {
            if (row.disk().isFolder() || row.disk().identity().equals(Local.NO_IDENTITY))
                replica.look(List.of(row.path()));
            else reads.add(row);
        }
    }

    /** Tells the others that this machine has all of its version, if it has. */
    void announceVersion() {
        if (table.hasAll()) version().filter(this::isHead).ifPresent(serving::hasAllOf);
    }

    long countRows() {
        return file.countRows();
    }

    /** The work that can wait until the folder rests. */
    void tidy() throws IOException {
        // Half a checkpoint would pass for a restore, after which the edits of a closed laptop become conflict copies.
        synchronized (host.interruptLock()) {
            if (Thread.currentThread().isInterrupted()) return;
            replica.checkpoint();
        }
        if (fetches.isIdle() && replica.hasCaughtUp() && table.hasSelected()) new Staging(sync.folder()).delete();
        cache.measure();
        file.compact();
    }

    private void hashed(PathRow asked, Local result) {
        host.post(() -> replica.hashed(asked, result));
    }

    private void supplyChanged(ContentId content) {
        host.post(() -> replica.supplyChanged(content));
    }

    private void tell(AgentEvent event) {
        if (event instanceof AgentEvent.Warning warning) parts.notices().alert(Advice.of(warning.text()));
    }

    private final class Served implements FileSource {
        /** A reader's edits and files that were ignored stay here. */
        @Override
        public Optional<FileBytes> find(ContentId content) {
            host.memberAsks();
            return cache.find(content)
                    .or(() -> fetches.find(content))
                    .or(() -> findOnDisk(
                            content,
                            row -> !row.isGuarded()
                                    && (isWriter() || row.disk().has(row.base().entry()))));
        }

        @Override
        public Optional<FileSource.Former> formerFor(PeerKey reader) {
            return Optional.of(lender.to(reader));
        }
    }

    private final class LoanTerms implements Lender.Owner {
        @Override
        public OptionalLong firstVersionFor(PeerKey reader) throws AgentException, IOException {
            if (parts.artifacts().lookup().pinOwner(sync.artifact().owner()).equals(reader)) return OptionalLong.of(0);
            return parts.writersOf(sync.artifact()).stream()
                    .filter(writer -> PeerKey.parse(writer.key()).equals(reader))
                    .mapToLong(writer -> Objects.requireNonNullElse(writer.firstNumber(), 0L))
                    .findFirst();
        }

        @Override
        public void export() {
            host.export();
        }
    }

    private Optional<FileBytes> findOnDisk(ContentId content, Predicate<PathRow> isMeant) {
        for (PathRow row : file.ask(
                        () -> table.holding(content).filter(isMeant).limit(4).toList())
                .orElse(List.of())) {
            Path location = PathNames.current().locate(sync.folder(), row.path());
            try {
                FileBytes bytes = FileBytes.whileUnchanged(location);
                if (FileIdentity.of(location, LinkOption.NOFOLLOW_LINKS)
                        .equals(row.disk().identity())) return Optional.of(bytes);
            } catch (IOException gone) {
                // Another path may have it.
            }
        }
        return Optional.empty();
    }

    private Stream<FileBytes> findLocally(ContentId content, boolean isInFolder) {
        Stream<FileBytes> kept;
        try {
            Path former = parts.history().fileOf(sync.artifact(), content);
            kept = Files.exists(former) ? Stream.of(FileBytes.of(former)) : Stream.empty();
        } catch (IOException unreadable) {
            kept = Stream.empty();
        }
        Stream<FileBytes> held =
                version()
                        .flatMap(signed -> parts.library()
                                .filesOf(sync.artifact(), signed.scope())
                                .find(content))
                        .stream();
        return Stream.of(isInFolder ? findOnDisk(content, _ -> true).stream() : Stream.<FileBytes>empty(), held, kept)
                .flatMap(places -> places);
    }

    private List<Path> findSimilar(ContentId content) {
        return file.ask(() -> table.wanting(content)
                        .filter(row -> row.disk().entry() instanceof PathEntry.File)
                        .limit(1)
                        .map(row -> PathNames.current().locate(sync.folder(), row.path()))
                        .toList())
                .orElse(List.of());
    }

    private final class TagListener implements ChainTag.Listener {
        @Override
        public void advancing(@Nullable ArtifactVersion signed, Tag.Version next, boolean isOwn) {
            chronicle.advancing(
                    signed, Objects.requireNonNull(table.state().head()).id(), next.edits(), isOwn);
            if (signed != null) setVersion(signed);
            List<String> authors = next.isRollback() ? List.of() : List.of(next.author());
            Instant time = signed == null ? Instant.now() : signed.time();
            host.update(record -> record.noting(SyncChange.of(next.id().number(), authors, time, next.edits())));
        }

        @Override
        public void jumping(@Nullable ArtifactVersion signed) {
            chronicle.jumping();
            if (signed != null) setVersion(signed);
        }
    }

    private final class FolderOwner implements DiskFolder.Owner {
        @Override
        public Journal.Terms terms() {
            long former = Math.max(0, version().map(ArtifactVersion::number).orElse(0L) - 1);
            boolean isPrivate =
                    version().map(signed -> signed.scope().isPrivate()).orElse(true);
            return new Journal.Terms(
                    sync.artifact(),
                    former,
                    isPrivate,
                    /* force= */ false,
                    parts.machine().value(),
                    isWriter());
        }

        @Override
        public Collection<String> mounts() {
            return host.record().mounts();
        }

        @Override
        public void foundMount(String mount) {
            host.update(record -> record.withMount(mount));
        }

        /** Later on, the user has chosen the other rules, or would not miss their files. */
        @Override
        public void leftOut(String path, LeftOutReason reason) {
            if (host.hasCommand())
                leftOut.computeIfAbsent(reason, _ -> new PathList.Builder()).add(path);
            else if (reason == LeftOutReason.VERSION_CONTROL)
                parts.notices()
                        .tellNews(Advice.of("the sync of " + sync.path() + " leaves out " + TreePaths.quote(path)
                                + ", which belongs to version control"));
        }

        @Override
        public void placed(List<Folder.Placement> placements) {
            chronicle.placed(placements, isWriter());
            for (Folder.Placement placement : placements) {
                if (placement.next() instanceof PathEntry.File placed) fetches.placed(placed.content());
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        boolean isInterrupted = Thread.interrupted();
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                LoggerFactory.getLogger(SyncSession.class).warn("the sync of {} did not end cleanly", sync.path(), e);
            }
        }
        if (isInterrupted) Thread.currentThread().interrupt();
    }
}
