package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.FileReads;
import dev.fileswarm.agent.sync.disk.PathReview;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.plan.Member;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.plan.Tag;
import dev.fileswarm.agent.sync.remote.ChainTag;
import dev.fileswarm.agent.sync.remote.ServedCheckpoint;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.state.TableView;
import dev.fileswarm.agent.sync.state.Task;
import dev.fileswarm.agent.sync.store.SavedSync;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * An open table, and the parts that work on it. A pause, other settings or a failure of the table close it, and the sync then opens another.
 * Only the driver's thread uses it, except where a method says otherwise.
 */
final class SyncSession implements AutoCloseable {
    static final String TABLE = "table.mv";
    static final String CHECKPOINTS = "checkpoint";
    static final int MAX_DELETED_FILES = 500;

    /** With more waiting paths, trying them again counts as periodic work, which has a budget. */
    private static final int MAX_PROBED_PATHS = 1_000;

    /** The sync that outlasts its sessions. Thread-safe. */
    interface Host {
        SavedSync saved();

        SyncedCopy copy();

        void tell(Event event);

        /** Whether a command is publishing. */
        boolean hasCommand();

        /** Whether a command has overtaken the running action. */
        boolean isInterrupting();
    }

    /** Work that another thread leaves for the driver's. */
    interface News {
        void take() throws IOException, InterruptedException;
    }

    private final SyncParts parts;
    private final Host host;
    private final SyncRecord sync;
    private final StoredTable file;
    private final PathTable table;
    private final Replica replica;
    private final FolderActions local;
    private final ChainTag tag;
    private final DiskFolder disk;
    private final FileReads reads;
    private final SyncRequests requests;
    private final FileExchange exchange;
    private final Chronicle chronicle;
    private final FolderWatch watch;
    private final WorkBudget.Job retries;
    private final long retryNanos;
    private final Queue<News> news = new ConcurrentLinkedQueue<>();
    private final Map<LeftOutReason, PathList.Builder> leftOut = new EnumMap<>(LeftOutReason.class);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private volatile @Nullable ArtifactVersion version;
    private @Nullable ContentId body;

    /** The number of the table's last commit when the folder last came to rest. */
    private long restedCommit;

    SyncSession(SyncParts parts, Host host, SyncTiming timing, RecentChanges changes)
            throws AgentException, IOException, InterruptedException {
        this.parts = parts;
        this.host = host;
        this.sync = host.saved().get();
        this.retries = parts.work().newJob();
        this.retryNanos = timing.settleNanos();
        Path home = host.saved().home();
        Path root = sync.folder();
        boolean isOpen = false;
        try {
            this.file = host.copy().openTable(sync);
            opened.push(host.copy()::closeTable);
            this.table = new PathTable(file);
            this.version = file.version().orElse(null);
            SyncOriginals originals = host.copy().originals();
            ServedCheckpoint checkpoints = open(parts.openCheckpoint(home.resolve(CHECKPOINTS)));
            this.chronicle = open(new Chronicle(parts, host.saved(), file, table, host.copy()));
            PathReview review =
                    new PathReview(root, sync.artifact(), parts.publisher().privateFolders());
            this.reads = open(new FileReads(
                    new FileReads.Parts(root, timing, changes, review, originals, parts.hashes(), this::isWriter),
                    this::hashed));
            this.disk = new DiskFolder(
                    new DiskFolder.Parts(root, table, reads, review, parts.recorder(), this::tell, new FolderOwner()));
            this.watch = open(new FolderWatch(
                    root, host, timing, changes, file, table, disk, parts.work().newJob()));
            this.exchange = open(new FileExchange(parts, host, timing, file, table, originals, this::supplyChanged));
            this.tag = new ChainTag(
                    sync, parts.artifacts(), parts.chains(), parts.history(), checkpoints, new TagListener());
            parts.recorder().recover(root, this::tell);
            if (table.state().marker() == 0)
                table.update(state -> state.selecting(sync.selection(), /* narrows= */ false));
            if (sync.adopts()) adopt();
            Deletions.Limits limits =
                    new Deletions.Limits(MAX_DELETED_FILES, parts.history().minBudgetBytes());
            this.replica = new Replica(
                    new Member(
                            parts.machine().value(),
                            table,
                            disk,
                            tag,
                            exchange.sources(),
                            limits,
                            InstantSource.system(),
                            path -> changes.isFilling(path, System.nanoTime())),
                    role(/* isHeldUp= */ false));
            this.local = new FolderActions(table, replica, disk);
            this.requests = new SyncRequests(this, table, replica, tag, review);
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

        host.saved().note(SyncRecord::adopted);
    }

    private boolean isWriter() {
        return host.saved().get().role() == SyncRole.WRITER;
    }

    private Replica.Role role(boolean isHeldUp) {
        if (!isWriter()) return Replica.Role.READER;
        return isHeldUp ? Replica.Role.HELD_UP_WRITER : Replica.Role.WRITER;
    }

    // News

    /** Thread-safe. */
    void post(News work) {
        news.add(work);
        host.tell(Event.News.RESULT);
    }

    void takeNews() throws IOException, InterruptedException {
        for (News next = news.poll(); next != null; next = news.poll()) next.take();
    }

    private void hashed(PathRow asked, Local result) {
        post(() -> replica.hashed(asked, result));
    }

    private void supplyChanged(ContentId content) {
        post(() -> replica.supplyChanged(content));
    }

    void askForTag() {
        tag.askNext();
        replica.tagMayHaveMoved();
    }

    void expect(FeedEvent.Changed change) {
        tag.expect(change);
        replica.tagMayHaveMoved();
    }

    // The machine's actions

    void lookAtEvents(List<String> paths) throws IOException {
        look(watch.follow() ? List.of(RecentChanges.ALL) : paths);
    }

    void look(List<String> paths) {
        chronicle.touched(paths);
        local.look(paths);
    }

    void audit() {
        watch.audit((changed, answer) -> post(() -> {
            look(changed);
            host.tell(answer);
        }));
    }

    /** Returns why the tag has not taken this machine's change, if receiving still works. */
    Optional<AgentException> step(boolean isHeldUp) throws AgentException, IOException, InterruptedException {
        takeNews(); // the last files that were hashed
        replica.become(role(isHeldUp));
        try {
            replica.step();
            return Optional.empty();
        } catch (AgentException e) {
            if (!tag.isRefused() || e.is(ErrorCode.TRACKER_UNREACHABLE)) throw e;
            return Optional.of(e);
        } finally {
            tag.newest()
                    .filter(this::isHead)
                    .filter(newest -> !newest.equals(version))
                    .ifPresent(this::setVersion);
            chronicle.stepped();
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

    private void dispatchFetches() {
        tag.newest().or(this::version).ifPresent(signed -> exchange.dispatch(signed, body));
    }

    void probeFiles() {
        local.probeFiles();
    }

    void probeSources() throws IOException {
        long lacking = table.count(Obstacle.OfPlan.NO_SOURCE);
        if (lacking > 0 && lacking <= MAX_PROBED_PATHS) retryFetches();
    }

    private void retryFetches() throws IOException {
        exchange.retry();
        dispatchFetches();
    }

    void retry(boolean isHeldUp) throws IOException {
        replica.become(role(isHeldUp));
        replica.lookAtDisks();
        if (watch.noteMounts()) lookAtEvents(List.of());
        long waiting = local.count(
                Obstacle.OfPlan.FETCHING,
                Obstacle.OfPlan.NO_SOURCE,
                Obstacle.OfPlan.NO_ROOM,
                Obstacle.OfPlan.NOT_WRITABLE,
                Obstacle.OfDisk.UNREADABLE);
        if (waiting > MAX_PROBED_PATHS && !retries.isDue()) return;
        retries.begin();
        retryFetches();
        local.retry();
        retries.end(WorkBudget.Kind.WAITING, retryNanos);
    }

    /** Tells the others that this machine has all of its version, if it has. */
    void announceVersion() {
        if (table.hasAll()) version().filter(this::isHead).ifPresent(exchange::announce);
    }

    void rest() throws IOException {
        host.saved().note(record -> record.selecting(table.state().selection()));
        host.saved().flush();
        // Asking for the tag is a step too, and an idle sync must let its disks sleep.
        if (file.lastCommit().number() != restedCommit) replica.renewMarker();
        restedCommit = file.lastCommit().number();
        exchange.rest(/* isComplete= */ replica.hasCaughtUp() && table.hasSelected());
        file.compact();
    }

    void routine() throws IOException, InterruptedException {
        exchange.sources().refresh();
        askForTag();
        local.routine();
        // A program of another account may have written to a file that an update has replaced.
        if (parts.recorder().journals().hasAbandoned(sync.folder()))
            parts.recorder().recover(sync.folder(), this::tell);
    }

    /** Notes the versions that other members have had, and returns whether those include all changes of this machine. */
    boolean noteDelivered(List<ChainPosition.Parent> versions) {
        versions.forEach(replica::delivered);
        return !table.state().hasUnsent();
    }

    /** Returns false if the planner has other work first. */
    boolean narrow(ChainPosition.Parent kept) throws IOException, InterruptedException {
        if (replica.hasWork()) return false;
        replica.narrow(kept);
        return true;
    }

    /** Asks the tracker who may still borrow history, and returns whether this machine may publish. Thread-safe. */
    boolean reviewRights() throws AgentException, IOException {
        exchange.reviewLoans();
        return tag.isWritable();
    }

    void becomeReader() {
        host.saved().note(record -> record.as(SyncRole.READER));
        replica.become(Replica.Role.READER);
    }

    // Questions

    SyncRequests requests() {
        return requests;
    }

    /** What has been left out while a command was publishing. */
    Map<LeftOutReason, PathList> leftOut() {
        Map<LeftOutReason, PathList> lists = new EnumMap<>(LeftOutReason.class);
        leftOut.forEach((reason, paths) -> lists.put(reason, paths.build()));
        return lists;
    }

    TableView view() {
        return local.view(reads.hasSmallFiles());
    }

    SyncReport report(Task task, @Nullable String newOwnerKey) {
        boolean isPlanning = replica.hasWork() || !replica.hasCaughtUp();
        return SyncReport.of(host.saved().get(), table, watch.failure(), isPlanning, task, newOwnerKey);
    }

    /** Null unless the disk has had every file of the head that this machine takes. */
    Teammates.@Nullable Possession possession() {
        TableState.Head head = table.state().head();
        return head != null && table.hasSelected()
                ? new Teammates.Possession(head.id(), table.hasAll(), replica.keepsAll())
                : null;
    }

    /** The signed record of the table's head, or of a version near it. Thread-safe. */
    Optional<ArtifactVersion> version() {
        return Optional.ofNullable(version);
    }

    /** How much of the files that are on their way has yet to arrive. Thread-safe. */
    long missingBytes() {
        return exchange.missingBytes();
    }

    // What the parts hear from each other

    private void tell(AgentEvent event) {
        if (event instanceof AgentEvent.Warning warning) parts.notices().alert(Advice.of(warning.text()));
    }

    private final class TagListener implements ChainTag.Listener {
        @Override
        public void advancing(@Nullable ArtifactVersion signed, Tag.Version next, boolean isOwn) {
            chronicle.advancing(signed, next.edits(), isOwn);
            if (signed != null) setVersion(signed);
            List<String> authors = next.isRollback() ? List.of() : List.of(next.author());
            Instant time = signed == null ? Instant.now() : signed.time();
            // The files of entries that a line has removed are not deleted.
            List<Edit> edits = next.edits().stream()
                    .filter(edit -> next.mark() != SyncMark.IGNORED || edit.next() != null)
                    .toList();
            host.saved().note(record -> record.noting(SyncChange.of(next.id().number(), authors, time, edits)));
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
            return host.saved().get().mounts();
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
            exchange.placed(placements);
        }
    }

    @Override
    public void close() {
        retries.release();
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
