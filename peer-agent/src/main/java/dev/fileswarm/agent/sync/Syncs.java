package dev.fileswarm.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.artifact.TagMoves;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.download.tree.UnstoredEntries;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.history.restore.TeamFiles;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.store.SyncStore;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent's syncs, at most one for each tag. They are stored in the home, and continue after a restart. Thread-safe. */
@NullMarked
public final class Syncs implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Syncs.class);

    /** How long the command that joins a sync waits for a machine that has its files. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final int MAX_LEFT_OUT = 5;

    private final SyncParts parts;
    private final SyncStore store;
    private final Map<Reference, SyncLoop> loops = new ConcurrentHashMap<>();
    private final KeyedLock<Reference> commands = new KeyedLock<>();

    @GuardedBy("this")
    private @Nullable SyncTiming timing;

    @GuardedBy("this")
    private boolean isClosed;

    /** Reads the stored syncs. They run from {@link #start} on. */
    public Syncs(SyncParts parts, Path storeFolder) throws IOException {
        this.parts = parts;
        this.store = new SyncStore(storeFolder);
        for (SyncRecord record : store.load(problem -> parts.notices()
                .alert(Advice.of(problem + "; to sync it again: ").command("sync PATH NAME --keep-both"))))
            loops.put(record.target(), new SyncLoop(parts, store, record, SyncTiming.STANDARD));
    }

    /** Does nothing the second time. */
    public synchronized void start(SyncTiming chosen) {
        if (timing != null) return;
        timing = chosen;
        List.copyOf(loops.values()).forEach(loop -> install(loop.record(), /* forCommand= */ false));
    }

    private synchronized SyncLoop install(SyncRecord record, boolean forCommand) {
        SyncLoop loop = new SyncLoop(parts, store, record, Objects.requireNonNull(timing));
        loops.put(record.target(), loop);
        if (!isClosed) loop.start(forCommand);
        return loop;
    }

    public List<WatchStatus> list() {
        return loops.values().stream().map(loop -> loop.report().status()).toList();
    }

    /**
     * Starts a sync, in place of the former one of that tag, and returns when it has done all that it can do at once.
     *
     * @param others all watches and syncs
     * @param formerWatch is closed when nothing can refuse the request any more
     */
    public WatchStatus sync(
            SyncRequest request, List<WatchStatus> others, Closeable formerWatch, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        start(SyncTiming.STANDARD);
        try (KeyedLock.Held _ = commands.acquire(parts.publisher().tagOf(request.target()))) {
            SyncStart start = begin(request, others);
            start.reviewMembers();
            start.requireConsent(listener);
            SyncLoop former = loops.get(start.record().target());
            SyncRecord record = start.create(former == null ? null : former.record(), store);
            formerWatch.close();
            start.addMembers();
            if (former != null) former.stop();
            store.save(record);
            SyncLoop loop = install(record, /* forCommand= */ true);

            PathSelection selection = request.selection();
            if (selection != null && (former != null || record.adopts())) select(loop, selection);
            if (record.isPaused())
                return loop.await(last -> !last.isPublishing()).status();

            boolean isPromoted = former != null && former.record().role() != record.role();
            JoinProgress progress = new JoinProgress(loop, listener);
            allowing(loop, request.allowed(), "", /* rereadsEdits= */ isPromoted, listener);
            long deadlineNanos = System.nanoTime() + (former == null ? PATIENCE.toNanos() : 0);
            SyncReport report = loop.await(last -> {
                progress.tell(last);
                return last.isIdle() && (!last.lacksSource() || System.nanoTime() - deadlineNanos >= 0);
            });
            if (report.problem() == null) report = loop.checkTeam();
            if (report.status().state() == WatchStatus.State.HELD || report.lacksSource())
                report.status().warnings().forEach(warning -> listener.on(new AgentEvent.Warning(warning.text())));
            if (selection != null && report.problem() == null) warnOfEmptyPart(loop, selection, listener);
            loop.export();
            if (former == null && report.problem() == null) noteLeftOut(loop, listener);
            if (former == null) noteUnstored(record, listener);
            return report.status();
        }
    }

    /** That is no error, since a colleague may be about to add the path. */
    private static void warnOfEmptyPart(SyncLoop loop, PathSelection selection, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (!selection.hasPatterns()) return;
        PathFilter filter = selection.filter();
        boolean isEmpty = loop.call(session -> session.table
                .below("")
                .noneMatch(row -> row.head().exists()
                        && filter.selects(row.path(), /* isFolder= */ false)
                        && !row.head().isFolder()));
        if (isEmpty)
            listener.on(new AgentEvent.Warning(
                    "the patterns match no file of " + loop.record().artifact() + " at present; check their spelling"));
    }

    private static void select(SyncLoop loop, PathSelection selection)
            throws AgentException, IOException, InterruptedException {
        loop.call(session -> {
            session.replica.select(selection);
            return session;
        });
    }

    private static void noteLeftOut(SyncLoop loop, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        List<String> notes = loop.call(session -> session.leftOut.entrySet().stream()
                .filter(kind -> kind.getKey() != LeftOutReason.OWN_FILE)
                .map(kind -> "left out (" + kind.getKey().description() + "): "
                        + kind.getValue().build().names(MAX_LEFT_OUT))
                .toList());
        notes.forEach(note -> listener.on(new AgentEvent.Note(note)));
    }

    /** A new loop takes over, so that the transfers of the former one end. */
    boolean setPaused(Reference target, boolean isPaused) throws AgentException, IOException, InterruptedException {
        start(SyncTiming.STANDARD);
        try (KeyedLock.Held _ = commands.acquire(target)) {
            SyncLoop former = loops.get(target);
            if (former == null || former.record().isPaused() == isPaused) return false;
            former.stop();
            SyncRecord record = former.record().paused(isPaused);
            try {
                store.save(record);
            } finally {
                install(record, /* forCommand= */ false);
            }
            Objects.requireNonNull(loops.get(target)).await(last -> !isPaused || !last.isPublishing());
            return true;
        }
    }

    SyncParts parts() {
        return parts;
    }

    SyncLoop loopAt(String folder) throws AgentException {
        return loops.values().stream()
                .filter(loop -> loop.record().path().equals(folder))
                .findFirst()
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(
                        folder + " is not synced",
                        Advice.of("list the synced folders: ").command("status")));
    }

    /** The owner sends a message when it changes a member's role. */
    public void on(FeedEvent event) {
        if (event instanceof FeedEvent.MessageWaiting) loops.values().forEach(SyncLoop::checkRole);
    }

    /** Opens what the members of a sync have kept. Empty unless this machine syncs the artifact. */
    public Optional<TeamFiles> teamOf(ArtifactId artifact) {
        return loops.values().stream()
                .filter(loop -> loop.record().artifact().equals(artifact))
                .findFirst()
                .map(loop -> new Borrower(parts, loop));
    }

    /** Names what this system's disks cannot hold as the others have it. */
    private void noteUnstored(SyncRecord record, AgentListener listener) throws IOException, InterruptedException {
        try (Checkout checkout = parts.folderOf(record).open().orElse(null)) {
            if (checkout == null) return;
            for (String note : UnstoredEntries.describe(checkout.base().entries(), Platform.current()))
                listener.on(new AgentEvent.Note(note));
        }
    }

    private SyncStart begin(SyncRequest request, List<WatchStatus> others)
            throws AgentException, IOException, InterruptedException {
        exportAll();
        return new SyncStart(parts, request, others);
    }

    public SyncPreview preview(SyncRequest request, List<WatchStatus> others, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return begin(request, others).preview(listener);
    }

    /** Fails for what the review would keep back. */
    public void review(SyncRequest request, List<WatchStatus> others, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        SyncStart start = begin(request, others);
        start.reviewMembers();
        start.reviewFiles(listener);
    }

    /** Looks at every path, lets through what the user allows, and waits for that to be published. */
    private SyncReport allowing(
            SyncLoop loop, List<String> allowed, String message, boolean rereadsEdits, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        try {
            loop.beginCommand(
                    allowed,
                    message,
                    rereadsEdits
                            ? List.of(
                                    Obstacle.Reason.KEPT_BACK, Obstacle.Reason.UNFINISHED, Obstacle.Reason.STAYS_LOCAL)
                            : List.of(Obstacle.Reason.KEPT_BACK, Obstacle.Reason.UNFINISHED));
            SyncReport report = loop.await(last -> !last.isPublishing());
            boolean confirmsDeletions =
                    allowed.contains(Finding.Kind.DELETION.word()) || allowed.contains(Finding.Kind.EMPTY.word());
            if (report.problem() == null && !allowed.isEmpty())
                loop.call(session -> {
                    if (confirmsDeletions) session.replica.confirmDeletions();
                    if (allowed.contains(Finding.Kind.EXCLUDED.word())) session.replica.confirmFormerlyIgnored();
                    return session;
                });
            WatchStatus.Unshared before = report.status().unshared();
            long held = before.heldDeletions() + before.heldIncomingDeletions();
            if (confirmsDeletions && held > 0)
                listener.on(new AgentEvent.Note("confirmed the deletion of " + Count.of(held, "file")));
            return loop.await(last -> !last.isPublishing());
        } finally {
            loop.endCommand();
        }
    }

    /** Whether a push is one of a synced folder to its own tag. */
    public boolean owns(PushRequest request) {
        SyncLoop loop = loops.get(parts.publisher().tagOf(request.target()));
        return loop != null && loop.record().folder().equals(RealPaths.ofOrSame(Path.of(request.path())));
    }

    /** Fails if a watch would take the tag of a sync. */
    public void requireNone(PushTarget target) throws AgentException {
        SyncLoop loop = loops.get(parts.publisher().tagOf(target));
        if (loop != null)
            throw ErrorCode.FILE_REFUSED.exception(
                    loop.record().path() + " is synced with " + loop.record().target() + ", which includes watching it",
                    Advice.of("leave out --watch, or end the sync first: ")
                            .command("withdraw " + ShellWord.of(loop.record().path())));
    }

    /** A push by hand of a synced folder makes its sync publish at once, and gives it the user's allowances. */
    public PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        start(SyncTiming.STANDARD);
        Reference target = parts.publisher().tagOf(request.target());
        try (KeyedLock.Held _ = commands.acquire(target)) {
            SyncLoop loop = Objects.requireNonNull(loops.get(target));
            requirePlain(request, loop.record());
            requireRunning(loop.record());
            parts.artifacts().moves().requireWritable(request.target());
            long before = loop.call(
                    session -> session.version().map(ArtifactVersion::number).orElse(0L));
            List<String> allowed = new ArrayList<>(request.allowed());
            if (request.has(PushRequest.Flag.ALLOW_EMPTY)) allowed.add(Finding.Kind.EMPTY.word());

            SyncReport report = allowing(loop, allowed, request.message(), /* rereadsEdits= */ false, listener);
            if (report.problem() != null) throw report.problem();
            WatchStatus status = report.status();
            if (!Collections.disjoint(
                    report.waiting(),
                    List.of(Obstacle.Reason.HELD_DELETION, Obstacle.Reason.KEPT_BACK, Obstacle.Reason.WAS_IGNORED)))
                throw ErrorCode.UNSAFE_PUSH.exception(
                        status.subject() + " needs you: " + status.problem(),
                        new Advice(Advice.Kind.GENERAL, status.advice(), status.commands()));
            status.warnings().forEach(warning -> listener.on(new AgentEvent.Warning(warning.text())));
            loop.export();
            TagMoves.Head head = parts.artifacts().moves().head(request.target());
            return reportOf(head, head.version().number() != before, loop.record());
        }
    }

    private static void requireRunning(SyncRecord sync) throws AgentException {
        if (sync.isPaused())
            throw ErrorCode.NOT_CURRENT.exception(
                    "the sync of " + sync.path() + " is paused",
                    Advice.ofCommand("resume " + ShellWord.of(sync.path())));
    }

    /** These options would change the folder for every member, until the sync's next look undid that. */
    private static void requirePlain(PushRequest request, SyncRecord sync) throws AgentException {
        if (request.options().equals(PushOptions.DEFAULT)
                && request.readers().isEmpty()
                && request.target().strategy().equals(Strategy.NONE)) return;
        throw ErrorCode.USAGE.exception(
                sync.path()
                        + " is synced, so a push takes no options for patterns, links, snapshots, readers or rollouts",
                "a line in " + ScanOptions.IGNORE_FILE + " leaves a path out");
    }

    private static PushReport reportOf(TagMoves.Head head, boolean isNew, SyncRecord sync) {
        ArtifactVersion version = head.version();
        PathSample none = PathSample.NONE;
        ScanSummary summary = new ScanSummary(
                false,
                (int) version.files(),
                0,
                0,
                version.size(),
                Map.of(),
                none,
                none,
                none,
                none,
                none,
                List.of(),
                false);
        return new PushReport(
                version,
                isNew,
                isNew,
                head.counter(),
                0,
                summary,
                sync.path(),
                CacheCoverage.ALL_FILES,
                false,
                null,
                null);
    }

    /** Takes back the held deletions at and below a path of a synced folder, and waits for the files. Returns how many there are. */
    public long takeBackDeletions(Path folder, String path) throws AgentException, IOException, InterruptedException {
        for (SyncLoop loop : loops.values()) {
            if (!loop.record().folder().equals(folder)) continue;
            loop.await(last -> !last.isPublishing());
            long count = loop.call(session -> session.replica.takeBackDeletions(path));
            if (count == 0) return 0;
            requireRunning(loop.record());
            SyncReport report = loop.await(SyncReport::isIdle);
            if (report.lacksSource() || report.problem() != null)
                throw ErrorCode.NO_SOURCE.exception(
                        "the deletion is taken back, but " + report.status().problem(),
                        report.status().advice());
            return count;
        }
        return 0;
    }

    /** Brings history and the working copies up to date with the tables. Call it before reading those. */
    public void exportAll() {
        loops.values().forEach(SyncLoop::export);
    }

    /** Makes the syncs look at their tags now, after this machine has moved one. */
    public void checkTags() {
        loops.values().forEach(SyncLoop::lookAtTag);
    }

    private Stream<SyncLoop> named(List<String> words) {
        return List.copyOf(loops.values()).stream()
                .filter(loop -> words.stream()
                        .anyMatch(word -> loop.record().isNamedBy(word)
                                || loop.record()
                                        .artifact()
                                        .isNamedBy(word, loop.report().status().version())));
    }

    public boolean has(String word) {
        return named(List.of(word)).findAny().isPresent();
    }

    /** The last versions of the syncs that {@link #withdraw} would end. */
    public List<Share> namedBy(List<String> words) {
        return named(words).map(Syncs::shareOf).toList();
    }

    private static Share shareOf(SyncLoop loop) {
        SyncRecord sync = loop.record();
        return loop.version()
                .map(version -> new Share(
                        version.reference().toString(),
                        version.body().toString(),
                        version.size(),
                        version.body().chunkCount(),
                        sync.path()))
                .orElseGet(() -> new Share(sync.artifact().toString(), "", 0, 0, sync.path()));
    }

    /** Ends the syncs that the words of {@code withdraw} name, and returns their last versions. Each folder stays a working copy. */
    public List<Share> withdraw(List<String> words) throws IOException {
        List<Share> ended = new ArrayList<>();
        for (SyncLoop loop : named(words).toList()) {
            loop.export();
            ended.add(shareOf(loop));
            loop.stop();
            loop.retractWarning();
            store.delete(loop.record());
            loops.remove(loop.record().target(), loop);
            parts.folderOf(loop.record()).withdraw();
            DiskFolder.unmark(loop.record().folder());
            leave(loop.record().target());
        }
        return ended;
    }

    /** Without the tracker, the others see this machine's sync as stopped. */
    private void leave(Reference target) {
        try {
            new SyncClient(parts.tracker()).leave(target);
        } catch (TrackerException e) {
            log.info("the members of {} do not learn that this sync has ended: {}", target, e.toString());
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        loops.values().forEach(SyncLoop::stop);
    }
}
