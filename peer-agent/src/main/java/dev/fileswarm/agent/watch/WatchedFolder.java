package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.scan.FolderCache;
import dev.fileswarm.agent.content.tree.scan.FolderFingerprint;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one watch, and the steps that change it. The caller runs one method at a time, except for the accessors.
 *
 * <p>A failed push never ends the watch. It becomes a <em>hold</em>, which the status shows with its advice until a push succeeds. Events of
 * the operating system can be lost, so {@link #walk} also compares the whole folder with a fingerprint.
 */
final class WatchedFolder {

    private static final Logger log = LoggerFactory.getLogger(WatchedFolder.class);
    private static final int MAX_NAMED = 5;

    /** After so many files have each spoiled a push, the owner is told. */
    private static final int MAX_RESTLESS = 25;

    private final WatchParts parts;
    private final WatchStore store;
    private final WatchTiming timing;
    private final Set<Path> restless = new HashSet<>();

    private final FolderCache cache = new FolderCache();
    private volatile WatchRecord record;
    private volatile @Nullable AgentException hold;

    /** The reasons by path. */
    private volatile Map<String, String> unfinished;

    /** The tag's version, if the watch lacks it. */
    private volatile @Nullable Long behind;

    private volatile List<String> localConflicts = List.of();

    private long fingerprint;
    private boolean isPruned;

    WatchedFolder(
            WatchParts parts,
            WatchStore store,
            WatchTiming timing,
            WatchRecord record,
            Map<String, String> unfinished) {
        this.parts = parts;
        this.store = store;
        this.timing = timing;
        this.record = record;
        this.unfinished = unfinished;
        // A record without a peak also lacks its ignore files and mounts, which one scan records.
        this.fingerprint = record.peak() == null ? 0 : record.last().fingerprint();
    }

    WatchRecord record() {
        return record;
    }

    FolderCache cache() {
        return cache;
    }

    /** Whether a file is probed, instead of causing a push with each write. */
    boolean isProbed(Path file) {
        String path = PathNames.current().treePath(record.settings().folder(), file);
        return unfinished.containsKey(path);
    }

    /** Identifies what keeps changes back. */
    Optional<String> cause() {
        return Optional.ofNullable(hold)
                .map(AgentException::code)
                .or(() -> unfinished.keySet().stream().findFirst());
    }

    WatchStatus status(boolean isPending, @Nullable String polling) {
        AgentException held = hold;
        Map<String, String> files = unfinished;
        if (held != null) return status(WatchStatus.State.HELD, held.getMessage(), held.advice(), polling);
        if (files.isEmpty())
            return status(
                    isPending ? WatchStatus.State.PENDING : WatchStatus.State.CURRENT, null, Advice.NONE, polling);

        return status(
                WatchStatus.State.WAITING,
                "it pushes all changes except " + describe(files),
                Advice.of("a file follows when it is finished, or at once with: ")
                        .command(record.settings().command()),
                polling);
    }

    static String describe(Map<String, String> unfinished) {
        return Count.listed(
                unfinished.entrySet().stream()
                        .map(file -> Printable.escaped(file.getKey()) + " (" + file.getValue() + ")"),
                unfinished.size(),
                MAX_NAMED);
    }

    private WatchStatus status(
            WatchStatus.State state, @Nullable String problem, Advice advice, @Nullable String polling) {
        WatchRecord.Settings settings = record.settings();
        return new WatchStatus(
                settings.path(),
                settings.artifact(),
                settings.tag(),
                record.last().version(),
                state,
                problem,
                advice.text(),
                advice.commands(),
                polling,
                /* sync= */ null,
                behind,
                localConflicts.stream().limit(PathList.MAX_NOTED).toList(),
                List.of(),
                WatchStatus.Unshared.NOTHING);
    }

    private void listLocalConflicts() {
        localConflicts = parts.trees()
                .workingCopies()
                .conflictsAt(record.settings().folder(), record.settings().artifact());
    }

    /** @param trustsEvents whether every change is reported to the {@link #cache} */
    WatchMachine.Outcome push(Readiness.Urgency urgency, boolean trustsEvents) throws InterruptedException {

        WatchRecord.Settings settings = record.settings();
        Readiness readiness = new Readiness(
                timing, unfinished.keySet(), urgency == Readiness.Urgency.OVERDUE ? restless : Set.of(), urgency);
        touchProbed();
        WatchedPush push =
                new WatchedPush(parts, settings, record, readiness, timing.quiet(), trustsEvents ? cache : null);

        try {
            WatchGuard guard = new WatchGuard(parts, record);
            guard.requireFolder();
            guard.recoverLostPush();
            PushReport report = push.run(settings.request(), _ -> {});
            if (report.moved())
                log.info("pushed {} as {}", settings.path(), report.version().reference());
            push.listing().ifPresent(this::remember);

            hold = null;
            behind = null;

            isPruned = false;
            save(push.recordAfter(report));

            return WatchMachine.Outcome.PUSHED;
        } catch (AgentException e) {
            return failed(push, e);
        } catch (IOException | RuntimeException e) {
            Optional<AgentException> ofDisk = DiskProblems.explain(e);
            if (ofDisk.isPresent()) return failed(push, ofDisk.get());
            log.warn("cannot push {}", settings.path(), e);
            return failed(
                    push, ErrorCode.FOLDER_NOT_WATCHED.exception("the push has failed: " + e, "it is tried again"));
        }
    }

    private WatchMachine.Outcome failed(WatchedPush push, AgentException failure) {
        Optional<Path> changed = push.restlessFile(failure);
        if (changed.filter(cache::isTouched).isEmpty()) cache.clear(); // the cause may be a change without an event

        if (changed.isPresent()) {
            restless.add(changed.get());
            if (restless.size() > MAX_RESTLESS) hold = failure;
            return WatchMachine.Outcome.BUSY;
        }
        push.listing().ifPresent(this::remember);
        if (failure instanceof Refusal || failure.is(ErrorCode.UNSAFE_PUSH)) {
            hold = holdFor(failure);
            keepPeak();
            return WatchMachine.Outcome.REFUSED;
        }
        hold = failure;
        return push.hasBegunToRead() ? WatchMachine.Outcome.FAILED : WatchMachine.Outcome.BLOCKED;
    }

    /** No command has failed, so the advice names the whole one that releases the watch. */
    private AgentException holdFor(AgentException failure) {
        Advice release = Advice.of("to push the folder as it is: ")
                .command(record.settings().command());
        if (!(failure instanceof Refusal refusal)) return failure.reworded(failure.getMessage(), release);
        return refusal.reworded(refusal.reasons(), release.and(" " + refusal.options()));
    }

    private void keepPeak() {
        WatchRecord holding = record.holding(System.currentTimeMillis());
        try {
            if (!holding.equals(record)) save(holding);
        } catch (IOException e) {
            log.warn("cannot record the hold of {}: {}", record.settings().path(), e.toString());
        }
    }

    /** The events of probed files are ignored. */
    private void touchProbed() {
        unfinished
                .keySet()
                .forEach(path ->
                        cache.touch(PathNames.current().locate(record.settings().folder(), path)));
    }

    private void remember(ChangeScreen listing) {
        touchProbed();
        unfinished = listing.unfinished;
        fingerprint = listing.fingerprint.value();

        restless.clear();
    }

    /** Reports a change if an unfinished file is finished or gone, or if the folder is gone.  */
    void probe(Runnable onChange) throws InterruptedException {
        Path root = record.settings().folder();
        try {
            new WatchGuard(parts, record).requireFolder();
        } catch (AgentException e) {
            if (hold == null) onChange.run();
            return;
        }
        listLocalConflicts();
        Readiness readiness = new Readiness(timing, Set.of(), Set.of(), Readiness.Urgency.OVERDUE);
        Map<String, String> still = new TreeMap<>();
        for (String path : unfinished.keySet()) {
            Path file = Files.isDirectory(root) ? PathNames.current().locate(root, path) : root;
            try {
                readiness.reasonFor(path, file, FileStatus.of(file)).ifPresent(reason -> still.put(path, reason));
            } catch (IOException e) {
                log.debug("{} is gone: {}", file, e.toString());
            }
        }
        touchProbed();
        // In this order, so that the status is never "current" in between.
        if (still.size() < unfinished.size()) onChange.run();
        unfinished = still;
    }

    /** Examines every entry, and returns whether the folder has changed since the last push or walk. */
    boolean walk(boolean trustsEvents) throws InterruptedException {
        cache.clear();
        long former = fingerprint;
        try {
            fingerprint = FolderFingerprint.of(
                    record.settings().folder(),
                    record.settings().scanOptions(),
                    unfinished.keySet(),
                    trustsEvents ? cache : null);
        } catch (AgentException | IOException e) {
            fingerprint = 0; // the push explains the failure
        }

        return fingerprint != former;
    }

    /** Prunes, and returns whether the tag has been moved, which the next push then reports. */
    boolean tidy() throws InterruptedException {
        WatchRecord.Settings settings = record.settings();
        try {
            WatchGuard guard = new WatchGuard(parts, record);
            guard.recoverLostPush();
            requireTag(guard);
            if (isPruned) return false;
            List<Long> freed = parts.remover()
                    .pruneWatched(settings.artifact().latest(), settings.folder(), settings.keep(), record.made());
            if (!freed.isEmpty()) save(record.without(freed));
            isPruned = true;
            return false;
        } catch (AgentException | IOException e) {
            log.debug("cannot prune {}: {}", settings.artifact(), e.toString());
            return hold == null && e instanceof AgentException failure && failure.is(ErrorCode.NOT_CURRENT);
        }
    }

    private void requireTag(WatchGuard guard) throws AgentException, IOException, InterruptedException {
        AtomicReference<@Nullable SignedVersion> tag = new AtomicReference<>();
        try {
            guard.requireTag(() -> {
                tag.set(parts.publisher()
                        .currentVersion(record.settings().request().target()));
                return tag.get();
            });
            behind = null;
        } catch (AgentException e) {
            if (e.is(ErrorCode.NOT_CURRENT))
                behind = Optional.ofNullable(tag.get())
                        .map(SignedVersion::number)
                        .orElse(null);
            throw e;
        }
    }

    private void save(WatchRecord next) throws IOException {
        record = next;
        store.save(next);
    }
}
