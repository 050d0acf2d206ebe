package dev.fileswarm.agent.mount;

import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.reader.CachedFiles;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.platform.Utility;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The life of one mount. Its folder is mounted before its version is open, so that no program finds it empty. One thread opens that version
 * after a restart, and watches the tag. Another prefetches. Both try again after a failure, which the status names. Thread-safe.
 */
final class Mount {
    private static final Duration RETRY = Duration.ofSeconds(3);
    private static final Duration ROUTINE = Duration.ofMinutes(1);
    private static final Duration MIN_PAUSE = Duration.ofMillis(200);
    private static final int PREFETCHED_AT_ONCE = 2_000;
    private static final long MAX_PREFETCHED_BYTES = 256 << 20;

    private final Mounts.Parts parts;
    private final MountStore store;
    private final TreeReader reader;
    private final MountedFiles files;
    private final boolean ownsFolder;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Semaphore newVersions = new Semaphore(0);
    private volatile MountRequest request;
    private volatile @Nullable FuseSession session;
    private volatile @Nullable String problem;
    private volatile @Nullable String prefetchProblem;
    private volatile long prefetchedBytes;

    Mount(Mounts.Parts parts, MountStore store, MountStore.Stored stored, TreeReader reader) {
        this.parts = parts;
        this.store = store;
        this.reader = reader;
        this.request = stored.request();
        this.ownsFolder = stored.ownsFolder();
        this.files = new MountedFiles(
                reader.contents().timeouts().firstByte(), request.version().time());
    }

    MountRequest request() {
        return request;
    }

    /** Opens a version, stores it as the mount's, and shows it. */
    void show(ArtifactVersion version, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        MountRequest next = request.at(request.folder(), version);
        MountedVersion opened = MountedVersion.open(next, parts, reader, listener);
        try {
            store.save(
                    new MountStore.Stored(next, ownsFolder),
                    parts.reading().indexes().fileOf(opened.request()));
        } catch (IOException e) {
            opened.release();
            throw e;
        }
        request = next;
        prefetchedBytes = 0;
        files.show(opened);
        newVersions.release();
    }

    /** The room that this mount needs in the cache. */
    long bytesToPrefetch() {
        return request.prefetches()
                ? files.shown().map(MountedVersion::sizeBytes).orElse(0L)
                : 0;
    }

    /** Fails if the cache would evict what this mount and the others have prefetched. */
    void requireRoomToPrefetch(long othersBytes) throws AgentException {
        if (!request.prefetches()) return;
        if (request.version().tree().isChange()
                && files.shown().map(MountedVersion::files).orElse(0L) > CachedFiles.MAX_FILES)
            throw ErrorCode.MOUNT_FAILED.exception(
                    "--prefetch takes at most " + CachedFiles.MAX_FILES + " files of a synced folder",
                    "mount a subfolder, or sync the folder");
        long sizeBytes = othersBytes + bytesToPrefetch();
        long cacheBytes = reader.contents().capacityBytes();
        if (sizeBytes > cacheBytes - cacheBytes / 20)
            throw ErrorCode.MOUNT_FAILED.exception(
                    "--prefetch needs a cache of over " + PlainFiles.size(sizeBytes + sizeBytes / 19)
                            + ", and it has room for " + PlainFiles.size(cacheBytes),
                    "raise --cache-size, free space on the disk of the home, or mount a subfolder");
    }

    /** Mounts the folder, in place of a killed agent's mount if there is one, and starts the threads. */
    void attach() throws AgentException, IOException {
        FuseSession.requireSupport();
        Path folder = request.folder();
        if (MountPoints.isDead(folder)) FuseSetup.detach(folder);
        if (ownsFolder && Files.notExists(folder)) Files.createDirectory(folder);
        MountPoints.requireVacant(folder);
        session = FuseSession.open(request, files);
        threads.add(Supervisor.start("follow a mount's tag", this::follow));
        if (request.prefetches()) threads.add(Supervisor.start("prefetch a mount", this::prefetch));
    }

    boolean isAttached() {
        FuseSession open = session;
        return open != null && open.isMounted();
    }

    /** Says why the folder has not come back after a restart. */
    void noteUnattached(String why) {
        problem = why;
    }

    private void follow() throws InterruptedException {
        ArtifactId artifact = request.version().artifact();
        try (RolloutWatches.Handle moves = parts.tagEvents().watch(artifact.owner(), artifact.name())) {
            while (true) {
                long startNanos = System.nanoTime();
                problem = refresh();
                // The files of a change come by id, whatever the tag does.
                if (problem == null
                        && !request.follows()
                        && request.version().tree().isChange()) return;
                // A large synced folder may change faster than its index can be derived.
                Thread.sleep(MIN_PAUSE.plusNanos(Math.min(RETRY.toNanos(), 4 * (System.nanoTime() - startNanos))));
                hideOutdatedFiles(); // an open may have raced with the new version
                moves.await(moves.isStreaming() && problem == null ? ROUTINE : RETRY);
            }
        }
    }

    /** Returns what keeps the mount from showing the right version, or null. */
    private @Nullable String refresh() throws InterruptedException {
        String unopened = null;
        try {
            if (files.shown().isEmpty()) showStored();
        } catch (AgentException | IOException e) {
            unopened = "cannot open " + request.version().reference() + ": " + e.getMessage();
        }
        Reference tag =
                request.version().artifact().at(new Reference.Tag(Objects.requireNonNullElse(request.tag(), "latest")));
        try {
            ResolvedVersion newest = parts.artifacts()
                    .lookup()
                    .resolve(tag, request.follows() ? TagReading.FOR_READERS : TagReading.NEWEST);
            boolean isNews = !newest.version().withoutCopyCount().equals(request.version());
            if (request.follows() && isNews && !newest.cached()) {
                show(newest.version(), _ -> {});
                unopened = null;
            }
            files.noteNewest(
                    TreeDownload.of(newest.version(), FetchOptions.DEFAULT).tree());
            hideOutdatedFiles();
            return unopened == null && request.follows() && newest.cached()
                    ? "it may be outdated, because the tracker cannot be reached"
                    : unopened;
        } catch (AgentException | IOException e) {
            return unopened == null && request.follows() ? "it cannot follow " + tag + ": " + e.getMessage() : unopened;
        }
    }

    /** The agent's cache of indexes may have dropped this one. It validates what it finds. */
    private void showStored() throws AgentException, IOException, InterruptedException {
        Path cached = parts.reading()
                .indexes()
                .fileOf(TreeDownload.of(request.version(), FetchOptions.DEFAULT).tree());
        Path kept = store.metadataOf(request).index();
        if (Files.notExists(cached) && Files.exists(kept)) {
            Files.createDirectories(cached.resolveSibling(""));
            Placement.linkOrCopy(kept, cached);
        }
        show(request.version(), _ -> {});
    }

    /**
     * Gives the paths of open, outdated files to the new version. Another process renames them: a process that is killed while it waits
     * for its own mount never ends.
     */
    private void hideOutdatedFiles() {
        files.planMoves().forEach((from, to) -> Utility.run("mv", "-f", "-T", "--", locate(from), locate(to)));
    }

    private String locate(String path) {
        return request.path() + "/" + path;
    }

    private void prefetch() throws InterruptedException {
        while (true) {
            newVersions.drainPermits();
            try (MountedFiles.Use use = files.use()) {
                requireRoomToPrefetch(0);
                prefetch(use.version());
                prefetchProblem = null;
            } catch (AgentException | IOException e) {
                prefetchProblem = "cannot prefetch: " + e.getMessage();
            }
            if (prefetchProblem == null) newVersions.acquire();
            else Thread.sleep(RETRY);
        }
    }

    private void prefetch(MountedVersion version) throws AgentException, IOException, InterruptedException {
        long doneBytes = 0;
        for (Iterator<TreeEntry.File> rest = version.allFiles().iterator(); rest.hasNext(); ) {
            List<TreeEntry.File> batch = new ArrayList<>();
            for (long end = doneBytes + MAX_PREFETCHED_BYTES;
                    rest.hasNext() && doneBytes < end && batch.size() < PREFETCHED_AT_ONCE; ) {
                batch.add(rest.next());
                doneBytes += batch.getLast().sizeBytes();
            }
            version.body().prefetch(batch);
            if (files.shown().filter(version::equals).isPresent()) prefetchedBytes = doneBytes;
        }
    }

    MountStatus status() {
        if (session == null)
            return MountStatus.notMounted(request, Objects.requireNonNullElse(problem, "it is being mounted"));
        if (!isAttached()) return MountStatus.notMounted(request, "another program has unmounted it");
        MountRequest shown = request;
        Optional<MountedVersion> version = files.shown();
        return new MountStatus(
                shown.path(),
                shown.version().artifact(),
                shown.version().number(),
                shown.root(),
                shown.follows() ? shown.tag() : null,
                /* mounted= */ true,
                version.map(MountedVersion::files).orElse(null),
                version.map(MountedVersion::sizeBytes).orElse(null),
                shown.prefetches() ? (Long) prefetchedBytes : null,
                Optional.ofNullable(problem)
                        .or(files::failure)
                        .or(() -> Optional.ofNullable(prefetchProblem))
                        .orElse(null));
    }

    /** Unmounts the folder, and deletes it if the mount has created it. A missing folder is an error to programs, and an empty one is not. */
    void detach() {
        threads.forEach(Thread::interrupt);
        files.close();
        threads.forEach(Threads::awaitEnd);
        Optional.ofNullable(session).ifPresent(FuseSession::close);
        MountPoints.clear(request.folder(), ownsFolder);
    }
}
