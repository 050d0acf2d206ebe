package dev.fileswarm.agent.mount;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.reader.LocalData;
import dev.fileswarm.agent.download.stream.OnDemandTransfers;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.folder.working.PrivateFolders;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.MountsService;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The mounts of an agent, and the cache that they share. An agent without a mount opens neither the cache nor libfuse. Thread-safe. */
public final class Mounts implements MountsService, AutoCloseable {
    /** How long a read waits while no data arrives. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    /**
     * The parts of the agent that mounts use.
     *
     * @param isKept whether a path lies in a folder that the agent keeps current
     */
    public record Parts(
            Path home,
            DiskRoom room,
            TreeReader.Parts reading,
            Artifacts artifacts,
            RolloutWatches tagEvents,
            Predicate<Path> isKept,
            AgentLog notices) {}

    private final Parts parts;
    private final MountStore store;
    private final Path cacheFolder;

    /** Changed only under this object's lock. Questions take none, since mounting may wait for another machine. */
    private final Map<String, Mount> mounts = new ConcurrentSkipListMap<>();

    /** Null before {@link #start}. */
    private volatile @Nullable Duration patience;

    @GuardedBy("this")
    private @Nullable TreeReader reader;

    @GuardedBy("this")
    private boolean isClosed;

    public Mounts(Parts parts) {
        this.parts = parts;
        this.store = new MountStore(HomeFile.STORE.in(parts.home()));
        this.cacheFolder = StoreFile.MOUNT_CACHE.in(HomeFile.STORE.in(parts.home()));
        parts.artifacts().grants().onChange(_ -> Thread.startVirtualThread(this::endWithoutAccess));
    }

    /** Mounts the stored folders again, or deletes the cache if there are none. Does nothing the second time. */
    public synchronized void start(Duration readPatience) {
        if (patience != null || isClosed) return;
        patience = readPatience;
        try {
            List<MountStore.Stored> stored =
                    store.load(problem -> parts.notices().alert(Advice.of(problem)));
            if (stored.isEmpty()) Folders.deleteRecursively(cacheFolder);
            long cacheBytes = stored.stream()
                    .mapToLong(one -> one.request().cacheBytes())
                    .max()
                    .orElse(0);
            for (MountStore.Stored one : stored)
                mounts.put(one.request().path(), new Mount(parts, store, one, openReader(cacheBytes)));
        } catch (IOException e) {
            parts.notices().alert(Advice.of("no folder is mounted, because " + e.getMessage()));
        }
        endWithoutAccess();
        for (Mount mount : mounts.values()) {
            try {
                mount.attach();
            } catch (AgentException | IOException e) {
                mount.noteUnattached(String.valueOf(e.getMessage()));
                parts.notices().alert(Advice.of(mount.request().path() + " is not mounted: " + e.getMessage()));
            }
        }
    }

    @GuardedBy("this")
    private TreeReader openReader(long wantedBytes) throws IOException {
        long cacheBytes = mounts.values().stream()
                .mapToLong(mount -> mount.request().cacheBytes())
                .reduce(wantedBytes, Math::max);
        if (reader != null) {
            reader.contents().resize(cacheBytes);
            return reader;
        }
        Duration limit = Objects.requireNonNull(patience);
        Transfers transfers = parts.reading().transfers();
        Folders.deleteRecursively(cacheFolder.resolve("tmp"));
        PrivateFiles.createFolder(cacheFolder);
        ContentReader contents = new ContentReader(
                Files.createDirectories(cacheFolder.resolve("chunks")),
                cacheFolder.resolve("tmp"),
                cacheFolder.resolve("incoming"),
                cacheBytes,
                parts.room(),
                new ContentReader.Timeouts(limit, limit),
                new ContentReader.Swarm(
                        transfers.library(),
                        LocalData.Use.TRUSTED,
                        new OnDemandTransfers(transfers, FetchOptions.DEFAULT),
                        _ -> {}));
        reader = new TreeReader(
                contents, parts.reading(), FetchOptions.givingUpAfter(limit.toSeconds()), cacheFolder.resolve("files"));
        return reader;
    }

    @Override
    public MountStatus mount(MountRequest asked, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        FuseSession.requireSupport();
        if (patience == null)
            throw ErrorCode.HOME_IN_USE.exception(
                    "a download in the foreground is using this home, and a mount would end with it",
                    Advice.of("wait for it to finish, or stop it: ").command("stop"));
        MountRequest request = asked.at(RealPaths.ofNearest(asked.folder()), asked.version());
        requireFit(request.folder());
        // No other mount waits while the index arrives.
        parts.reading().indexes().lookUp(request.version(), FetchOptions.DEFAULT, listener);
        return add(request, listener);
    }

    private void requireFit(Path folder) throws AgentException {
        if (folder.startsWith(RealPaths.ofOrSame(parts.home()))
                || parts.isKept().test(folder))
            throw ErrorCode.FILE_REFUSED.exception(
                    Printable.escaped(folder.toString())
                            + " lies in the agent's home, or in a folder that is synced, watched or subscribed",
                    "choose a folder outside it; a symbolic link can lead there");
    }

    private synchronized MountStatus add(MountRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (isClosed) throw ErrorCode.AGENT_ENDING.exception("the agent is stopping", "");
        Path folder = request.folder();
        Mount former = mounts.get(request.path());
        if (former != null && former.isAttached()) return requireSame(former, request);
        if (former != null) end(former);
        MountPoints.clear(folder, /* deletesFolder= */ false);
        MountPoints.requireVacant(folder);
        Mount mount = new Mount(
                parts,
                store,
                new MountStore.Stored(request, Files.notExists(folder)),
                openReader(request.cacheBytes()));
        try {
            mount.show(request.version(), listener);
            mount.requireRoomToPrefetch(
                    mounts.values().stream().mapToLong(Mount::bytesToPrefetch).sum());
            Files.createDirectories(folder.resolveSibling(""));
            mount.attach();
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            end(mount);
            throw e;
        }
        mounts.put(request.path(), mount);
        return mount.status();
    }

    private static MountStatus requireSame(Mount mount, MountRequest request) throws AgentException {
        MountRequest known = mount.request();
        boolean isSameTag = request.follows()
                && request.version().artifact().equals(known.version().artifact());
        if (known.equals(isSameTag ? request.at(request.folder(), known.version()) : request)) return mount.status();
        throw ErrorCode.FILE_EXISTS.exception(
                Printable.escaped(known.path() + " shows " + mount.status().subject())
                        + " already, and a job may be reading it",
                Advice.of("for another version or other options, end that mount first: ")
                        .command("withdraw " + ShellWord.of(known.path())));
    }

    /** Whether the agent has to keep running. */
    public boolean hasAny() {
        return !mounts.isEmpty();
    }

    @Override
    public List<MountStatus> list() throws IOException {
        return patience == null
                ? store.requests().stream()
                        .map(request -> MountStatus.notMounted(request, "the agent runs only for one command"))
                        .toList()
                : mounts.values().stream().map(Mount::status).toList();
    }

    /** The mounts of private versions. */
    public List<PrivateFolders.Holder> privateCopies() {
        return mounts.values().stream()
                .map(Mount::request)
                .filter(request -> request.version().scope().isPrivate())
                .map(request -> new PrivateFolders.Holder(
                        request.version().artifact(),
                        request.version().number(),
                        request.folder(),
                        store.metadataOf(request),
                        PathFilter.ALL))
                .toList();
    }

    @Override
    public synchronized MountStatus unmount(String path) throws AgentException, IOException {
        Mount mount = mounts.get(path);
        MountStore.Stored stored = store.load(_ -> {}).stream()
                .filter(one -> one.request().path().equals(path))
                .findFirst()
                .orElseThrow(() -> ErrorCode.MOUNT_FAILED.exception(
                        Printable.escaped(path) + " is not mounted",
                        Advice.of("list the mounts: ").command("status")));
        if (mount != null) {
            end(mount);
        } else {
            store.delete(stored.request());
            MountPoints.clear(stored.request().folder(), stored.ownsFolder());
        }
        return MountStatus.notMounted(stored.request(), "it has been withdrawn");
    }

    @GuardedBy("this")
    private void end(Mount mount) throws IOException {
        mounts.remove(mount.request().path());
        mount.detach();
        store.delete(mount.request());
        if (!mounts.isEmpty()) openReader(0);
    }

    private synchronized void endWithoutAccess() {
        for (Mount mount : mounts.values()) {
            MountRequest request = mount.request();
            ArtifactId artifact = request.version().artifact();
            if (!parts.artifacts().grants().isRevoked(artifact.latest())) continue;
            String news = request.path() + " is no longer mounted, because this machine may no longer read " + artifact;
            try {
                end(mount);
            } catch (IOException e) {
                news += "; its record is not deleted: " + e.getMessage();
            }
            parts.notices().alert(Advice.of(news));
        }
    }

    /** The records stay. */
    @Override
    public synchronized void close() {
        isClosed = true;
        mounts.values().forEach(Mount::detach);
        mounts.clear();
        if (reader == null) return;
        reader.close();
        reader.contents().close();
    }
}
