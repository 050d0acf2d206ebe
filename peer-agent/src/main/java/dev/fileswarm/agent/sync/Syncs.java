package dev.fileswarm.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.history.restore.TeamFiles;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.store.SavedSync;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.store.SyncStore;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** An agent's syncs, at most one for each tag. They are stored in the home, and continue after a restart. Thread-safe. */
@NullMarked
public final class Syncs implements AutoCloseable {
    private final SyncParts parts;
    private final SyncStore store;
    private final Map<Reference, SyncDriver> drivers = new ConcurrentHashMap<>();

    /** The commands that publish take turns, since each has allowances of its own. */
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
            drivers.put(record.target(), driverOf(record));
    }

    /** Does nothing the second time. */
    public synchronized void start(SyncTiming chosen) {
        if (timing != null) return;
        timing = chosen;
        List.copyOf(drivers.values()).forEach(driver -> launch(driverOf(driver.record(), driver.copy())));
    }

    private SyncDriver driverOf(SyncRecord record) throws IOException {
        return driverOf(
                record, new SyncedCopy(parts, record, store.folderOf(record).resolve(SyncSession.TABLE)));
    }

    private synchronized SyncDriver driverOf(SyncRecord record, SyncedCopy copy) {
        return new SyncDriver(
                parts, new SavedSync(store, record), copy, Objects.requireNonNullElse(timing, SyncTiming.STANDARD));
    }

    private synchronized void launch(SyncDriver driver) {
        drivers.put(driver.record().target(), driver);
        if (isClosed) driver.stop();
        else driver.start();
    }

    public List<WatchStatus> list() {
        return drivers.values().stream().map(driver -> driver.report().status()).toList();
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
            SyncStart start = new SyncStart(parts, request, others);
            start.reviewMembers();
            start.requireConsent(listener);
            SyncDriver former = drivers.get(start.record().target());
            SyncRecord before = former == null ? null : former.record();
            SyncRecord record = start.create(before, store);
            formerWatch.close();
            start.addMembers();
            if (former == null) store.save(record);
            SyncDriver driver = former == null ? driverOf(record) : former;
            SyncJoin join = new SyncJoin(parts, driver, request, before, listener);
            try (Publishing publishing = new Publishing(driver)) {
                if (former == null) launch(driver);
                else former.restart(last -> record.paused(last.isPaused()));
                join.publish(publishing, record.adopts());
            }
            return join.receive();
        }
    }

    /** Returns whether that has changed anything. The transfers of a paused sync have ended by then. */
    boolean setPaused(String folder, boolean isPaused) throws AgentException, IOException, InterruptedException {
        start(SyncTiming.STANDARD);
        SyncDriver driver = driverAt(folder);
        if (driver.record().isPaused() == isPaused) return false;
        driver.restart(record -> record.paused(isPaused));
        if (isPaused) driver.awaitPublished();
        return true;
    }

    SyncParts parts() {
        return parts;
    }

    SyncDriver driverAt(String folder) throws AgentException {
        return drivers.values().stream()
                .filter(driver -> driver.record().path().equals(folder))
                .findFirst()
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(
                        folder + " is not synced",
                        Advice.of("list the synced folders: ").command("status")));
    }

    /** The owner sends a message when it changes a member's role. */
    public void on(FeedEvent event) {
        if (event instanceof FeedEvent.MessageWaiting)
            drivers.values().forEach(driver -> driver.tell(Event.News.ROLE_IN_DOUBT));
    }

    /** Opens what the members of a sync have kept. Empty unless this machine syncs the artifact. */
    public Optional<TeamFiles> teamOf(ArtifactId artifact) {
        return drivers.values().stream()
                .filter(driver -> driver.record().artifact().equals(artifact))
                .findFirst()
                .map(driver -> new Borrower(parts, driver));
    }

    public SyncPreview preview(SyncRequest request, List<WatchStatus> others, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return new SyncStart(parts, request, others).preview(listener);
    }

    /** Fails for what the review would keep back. */
    public void review(SyncRequest request, List<WatchStatus> others, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        SyncStart start = new SyncStart(parts, request, others);
        start.reviewMembers();
        start.reviewFiles(listener);
    }

    /** Whether a push is one of a synced folder to its own tag. */
    public boolean owns(PushRequest request) {
        SyncDriver driver = drivers.get(parts.publisher().tagOf(request.target()));
        return driver != null && driver.record().folder().equals(RealPaths.ofOrSame(Path.of(request.path())));
    }

    /** Fails if a watch would take the tag of a sync. */
    public void requireNone(PushTarget target) throws AgentException {
        SyncDriver driver = drivers.get(parts.publisher().tagOf(target));
        if (driver != null)
            throw ErrorCode.FILE_REFUSED.exception(
                    driver.record().path() + " is synced with "
                            + driver.record().target() + ", which includes watching it",
                    Advice.of("leave out --watch, or end the sync first: ")
                            .command("withdraw " + ShellWord.of(driver.record().path())));
    }

    /** Call this only for a request that this {@linkplain #owns owns}. */
    public PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        start(SyncTiming.STANDARD);
        Reference target = parts.publisher().tagOf(request.target());
        try (KeyedLock.Held _ = commands.acquire(target)) {
            return new SyncPush(
                            parts,
                            driverAt(RealPaths.ofOrSame(Path.of(request.path())).toString()))
                    .run(request, listener);
        }
    }

    /** Takes back the held deletions at and below a path of a synced folder, and waits for the files. Returns how many there are. */
    public long takeBackDeletions(Path folder, String path) throws AgentException, IOException, InterruptedException {
        for (SyncDriver driver : drivers.values()) {
            if (!driver.record().folder().equals(folder)) continue;
            driver.awaitPublished();
            long count = driver.ask(session -> session.requests().takeBackDeletions(path));
            if (count == 0) return 0;
            SyncPush.requireRunning(driver.record());
            SyncReport report = driver.await(SyncReport::isIdle);
            if (report.lacksSource() || report.problem() != null)
                throw ErrorCode.NO_SOURCE.exception(
                        "the deletion is taken back, but " + report.status().problem(),
                        report.status().advice());
            return count;
        }
        return 0;
    }

    /** Makes the syncs look at their tags now, after this machine has moved one. */
    public void checkTags() {
        drivers.values().forEach(SyncDriver::lookAtTag);
    }

    private Stream<SyncDriver> named(List<String> words) {
        return List.copyOf(drivers.values()).stream()
                .filter(driver -> words.stream()
                        .anyMatch(word -> driver.record().isNamedBy(word)
                                || driver.record()
                                        .artifact()
                                        .isNamedBy(
                                                word, driver.report().status().version())));
    }

    public boolean has(String word) {
        return named(List.of(word)).findAny().isPresent();
    }

    /** The last versions of the syncs that {@link #withdraw} would end. */
    public List<Share> namedBy(List<String> words) {
        return named(words).map(Syncs::shareOf).toList();
    }

    private static Share shareOf(SyncDriver driver) {
        SyncRecord sync = driver.record();
        return driver.version()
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
        for (SyncDriver driver : named(words).toList()) {
            Share last = shareOf(driver);
            if (!driver.withdraw()) continue;
            ended.add(last);
            SyncRecord sync = driver.record();
            try {
                driver.copy().end();
                store.delete(sync);
                parts.folderOf(sync).withdraw();
                DiskFolder.unmark(sync.folder());
                leave(sync.target());
            } finally {
                drivers.remove(sync.target(), driver);
            }
        }
        return ended;
    }

    /** Without the tracker, the others see this machine's sync as stopped. */
    private void leave(Reference target) {
        try {
            new SyncClient(parts.tracker()).leave(target);
        } catch (TrackerException e) {
            LoggerFactory.getLogger(Syncs.class)
                    .info("the members of {} do not learn that this sync has ended: {}", target, e.toString());
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        drivers.values().forEach(SyncDriver::stop);
        drivers.values().forEach(SyncDriver::awaitEnd);
        drivers.values().forEach(driver -> driver.copy().close());
    }
}
