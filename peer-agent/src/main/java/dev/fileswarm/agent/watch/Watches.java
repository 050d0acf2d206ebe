package dev.fileswarm.agent.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanScreen;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.PushPreview;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An agent's watches, at most one for each tag. They are stored in the home, and continue after a restart. Thread-safe.
 *
 * <p>Every push by hand passes here, since it may concern a watch. It stops that watch's loop, pushes with the watch's patterns, and starts
 * the loop again. If the user allows the findings that were holding the watch, that releases it.
 */
public final class Watches implements AutoCloseable {

    /** A push by hand starts again without a file that has changed while it was read. */
    private static final int MAX_RESTLESS_FILES = 10;

    private final WatchParts parts;
    private final WatchStore store;
    private final Map<Reference, WatchLoop> loops = new ConcurrentHashMap<>();

    /** The tags whose loops are stopped for a push by hand. */
    private final KeyedLock<Reference> paused = new KeyedLock<>();

    @GuardedBy("this")
    private boolean isRunning;

    private volatile WatchTiming timing = WatchTiming.STANDARD;
    private volatile boolean isClosed;

    /** Reads the stored watches. They run from {@link #start} on. */
    public Watches(WatchParts parts, Path storeFolder) throws IOException {
        this.parts = parts;
        this.store = new WatchStore(storeFolder);

        for (WatchRecord record : store.load(problem -> parts.notices()
                .alert(Advice.of(problem + "; to watch it again: ").command("push PATH NAME --watch"))))
            install(record, Map.of(), /* isRestored= */ true);
    }

    /** Returns the words of {@code withdraw} that name no watch, for a home whose agent is not running. */
    public static List<String> namingNoStoredWatch(Path storeFolder, List<String> words) throws IOException {
        List<WatchRecord> records = stored(storeFolder);
        return words.stream()
                .filter(word -> records.stream().noneMatch(record -> record.isNamedBy(word)))
                .toList();
    }

    /** The watched paths of such a home. */
    public static List<String> storedPaths(Path storeFolder) throws IOException {
        return stored(storeFolder).stream()
                .map(record -> record.settings().path())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<WatchRecord> stored(Path storeFolder) throws IOException {
        return new WatchStore(storeFolder).load(_ -> {});
    }

    /** Does nothing the second time. */
    public synchronized void start(WatchTiming chosen) {
        if (isRunning) return;
        isRunning = true;
        timing = chosen;
        Map.copyOf(loops).forEach((tag, loop) -> {
            if (!paused.isHeld(tag)) install(loop.record(), Map.of(), /* isRestored= */ true);
        });
    }

    public List<WatchStatus> list() {
        return loops.values().stream()
                .map(WatchLoop::status)
                .sorted(Comparator.comparing(WatchStatus::path).thenComparing(WatchStatus::artifact))
                .toList();
    }

    /** Pushes by hand. That starts the request's watch in place of the tag's former one, or releases the watch that the path has. */
    public PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (request.watchKeep() != null) start(WatchTiming.STANDARD);
        Optional<WatchRecord.Settings> settings = settingsFor(request);
        if (settings.isPresent()) {

            return whilePaused(
                    settings.get().target(),
                    stopped -> pushByHand(request, settings.get(), stopped, recordOf(stopped), listener));
        }
        PushReport report = parts.publisher().push(request, PushSupervisor.NONE, listener);
        if (loops.containsKey(parts.publisher().tagOf(request.target()))) checkTags();
        return report;
    }

    private static @Nullable WatchRecord recordOf(@Nullable WatchLoop loop) {
        return loop == null ? null : loop.record();
    }

    /** What {@link #push} would do. */
    public PushPreview preview(PushRequest request, PushPreview.EntryListener entries, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        WatchRecord.Settings settings = settingsFor(request).orElse(null);
        if (settings == null) return parts.publisher().preview(request, PushSupervisor.NONE, entries, listener);
        return parts.publisher()
                .preview(settings.applyTo(request), supervisorOf(request, settings, null, Set.of()), entries, listener);
    }

    /** How {@link #push} would list the request's path, for a dry run without the agent. */
    public static ScanOptions storedOptions(Path storeFolder, PushRequest request, Reference tag)
            throws AgentException, IOException {
        Optional<WatchRecord.Settings> former = stored(storeFolder).stream()
                .map(WatchRecord::settings)
                .filter(watch -> watch.target().equals(tag))
                .findFirst();
        WatchRecord.Settings settings =
                WatchRecord.Settings.of(request, tag, former).orElse(null);
        if (settings == null) return FolderScans.like(request.options());
        if (request.watchKeep() == null) return settings.scanOptions();
        IncompleteFiles incomplete = new IncompleteFiles();
        return settings.scanOptions()
                .withScreen((_, location, status) -> status.kind() == FileStatus.Kind.FILE
                                && !location.equals(settings.folder())
                                && incomplete.reasonFor(location).isPresent()
                        ? ScanScreen.Plain.LEAVE_OUT
                        : ScanScreen.Plain.TAKE);
    }

    private Optional<WatchRecord.Settings> settingsFor(PushRequest request) {
        Reference tag = parts.publisher().tagOf(request.target());
        return WatchRecord.Settings.of(
                request,
                tag,
                Optional.ofNullable(loops.get(tag)).map(loop -> loop.record().settings()));
    }

    private WatchedPush supervisorOf(
            PushRequest request, WatchRecord.Settings settings, @Nullable WatchRecord former, Set<Path> restless) {
        Readiness.Urgency urgency = request.watchKeep() == null ? Readiness.Urgency.BY_HAND : Readiness.Urgency.FIRST;
        return new WatchedPush(
                parts, settings, former, new Readiness(timing, Set.of(), restless, urgency), timing.quiet(), null);
    }

    private interface PausedWork<T> {
        T run(@Nullable WatchLoop stopped) throws AgentException, IOException, InterruptedException;
    }

    private <T> T whilePaused(Reference tag, PausedWork<T> work)
            throws AgentException, IOException, InterruptedException {
        KeyedLock.Held pause = paused.acquire(tag);
        WatchLoop stopped = loops.get(tag);
        try {
            if (stopped != null) stopped.stop();
            parts.recovery().run(Instant.now()); // the pause may have interrupted a push
            return work.run(stopped);
        } finally {
            resume(tag, stopped, pause);
        }
    }

    private PushReport pushByHand(
            PushRequest request,
            WatchRecord.Settings settings,
            @Nullable WatchLoop stopped,
            @Nullable WatchRecord former,
            AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        Set<Path> restless = new HashSet<>();
        while (true) {
            WatchedPush push = supervisorOf(request, settings, former, restless);
            try {
                PushReport report = push.run(settings.applyTo(request), listener);
                Map<String, String> unfinished = push.listing().orElseThrow().unfinished;
                if (!unfinished.isEmpty())
                    listener.on(new AgentEvent.Warning("this version lacks the changes to "
                            + WatchedFolder.describe(unfinished) + "; they follow when they are finished"));
                WatchRecord record = push.recordAfter(report);

                if (request.watchKeep() != null || stopped != null) replace(stopped, record, unfinished);
                return report;
            } catch (AgentException e) {
                Optional<Path> changed = push.restlessFile(e);
                if (changed.isEmpty() || !restless.add(changed.get()) || restless.size() > MAX_RESTLESS_FILES) throw e;
            }
        }
    }

    /** A watch that was withdrawn during the push stays ended. */
    private synchronized void replace(@Nullable WatchLoop stopped, WatchRecord record, Map<String, String> unfinished)
            throws IOException {
        if (!Objects.equals(loops.get(record.settings().target()), stopped)) return;
        store.save(record);

        if (stopped != null
                && stopped.record().settings().link() != null
                && !stopped.record().settings().path().equals(record.settings().path()))
            parts.folderOf(stopped.record().settings()).withdraw();
        install(record, unfinished, /* isRestored= */ false);
    }

    private synchronized void resume(Reference tag, @Nullable WatchLoop stopped, KeyedLock.Held pause) {
        if (stopped != null && stopped.equals(loops.get(tag)))
            install(stopped.record(), Map.of(), /* isRestored= */ false);
        pause.close();
    }

    private synchronized void install(WatchRecord record, Map<String, String> unfinished, boolean isRestored) {
        WatchLoop loop =
                new WatchLoop(new WatchedFolder(parts, store, timing, record, unfinished), timing, isRestored, parts);
        loops.put(record.settings().target(), loop);
        if (isRunning && !isClosed) loop.start();
    }

    /** Makes the watches look at their tags now, after this machine has moved one. */
    public void checkTags() {
        loops.values().forEach(WatchLoop::lookAtTag);
    }

    public boolean has(String word) {
        return loops.values().stream().anyMatch(loop -> loop.record().isNamedBy(word));
    }

    /** The last versions of the watches that {@link #withdraw} would end. */
    public List<Share> namedBy(List<String> words) {
        return loops.values().stream()
                .map(WatchLoop::record)
                .filter(record -> words.stream().anyMatch(record::isNamedBy))
                .map(WatchRecord::toShare)
                .toList();
    }

    /** Ends the watches that the words of {@code withdraw} name, and the serving of their folders. Returns their last versions. */
    public synchronized List<Share> withdraw(List<String> words) throws IOException {
        List<Share> ended = new ArrayList<>();
        for (WatchLoop loop : List.copyOf(loops.values())) {
            if (words.stream().noneMatch(loop.record()::isNamedBy)) continue;
            end(loop);
            parts.folderOf(loop.record().settings()).withdraw();
            ended.add(loop.record().toShare());
        }
        return ended;
    }

    /** Ends the watch of a tag, if there is one. Its folder is still served. */
    public synchronized void end(PushTarget target) throws StoreException {
        WatchLoop loop = loops.get(parts.publisher().tagOf(target));
        if (loop != null) end(loop);
    }

    private void end(WatchLoop loop) throws StoreException {
        loop.stop();
        loop.retractWarning();
        store.delete(loop.record());
        loops.remove(loop.record().settings().target());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        loops.values().forEach(WatchLoop::stop);
    }
}
