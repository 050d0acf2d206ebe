package dev.fileswarm.agent.mount;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.download.ondemand.OpenFile;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files and folders of one mount, and those that programs have open. Paths are those below the mount point. Thread-safe.
 *
 * <p>The kernel keeps one size and one set of pages for a path, however many programs have it open. So a path is <em>pinned</em> to its
 * file while it is open, even if the mount moves on to another version. The mount then {@linkplain #planMoves moves} such a file to a
 * hidden name. Its programs go on reading it there, and the next open of the path gets a new file.
 */
final class MountedFiles {
    private static final String HIDDEN_PREFIX = ".fileswarm-former-";

    /** The kernel repeats a failed read several times, and each would wait again. So a handle's next reads fail at once for so long. */
    private static final Duration REPEATS = Duration.ofSeconds(2);

    private static final Duration FAILURE_SHOWN = Duration.ofHours(1);

    /** An entry, and the time that it shows. */
    record Node(TreeEntry entry, Instant time) {}

    private static final class Pin {
        final MountedVersion version;
        final TreeEntry.File file;
        String path;
        int handles;

        Pin(MountedVersion version, TreeEntry.File file, String path) {
            this.version = version;
            this.file = file;
            this.path = path;
        }
    }

    private record Handle(Pin pin, OpenFile file) {}

    private record Failure(long handle, ContentId content, long offset, String text, long nanos) {
        boolean isYoungerThan(Duration age) {
            return System.nanoTime() - nanos < age.toNanos();
        }
    }

    /** Keeps a version open. */
    record Use(MountedVersion version) implements AutoCloseable {
        @Override
        public void close() {
            version.release();
        }
    }

    private final Duration patience;
    private final Instant firstTime;
    private final AtomicLong lastHandle = new AtomicLong();
    private final Map<Long, Handle> handles = new ConcurrentHashMap<>();
    private final Map<Long, Listing> listings = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<String, Pin> pins = new HashMap<>();

    /** The hidden names that have been planned, by the paths of the files. */
    @GuardedBy("this")
    private final Map<String, String> moves = new HashMap<>();

    @GuardedBy("this")
    private final Set<Thread> readers = new HashSet<>();

    @GuardedBy("this")
    private @Nullable MountedVersion current;

    @GuardedBy("this")
    private boolean isClosed;

    private volatile @Nullable Failure failure;
    private volatile @Nullable TreeId newest;

    /**
     * @param patience how long a call waits for the first version
     * @param firstTime the time of the mount point until then
     */
    MountedFiles(Duration patience, Instant firstTime) {
        this.patience = patience;
        this.firstTime = firstTime;
    }

    /** Takes over the caller's use of the version. */
    synchronized void show(MountedVersion next) {
        MountedVersion former = isClosed ? next : current;
        if (!isClosed) current = next;
        if (former != null) former.release();
        notifyAll();
    }

    synchronized Optional<MountedVersion> shown() {
        return Optional.ofNullable(current);
    }

    /** See {@link TreeBody#noteNewer}. */
    void noteNewest(TreeRequest tagged) {
        newest = tagged.id();
        List<MountedVersion> open;
        synchronized (this) {
            open = Stream.concat(shown().stream(), pins.values().stream().map(pin -> pin.version))
                    .distinct()
                    .toList();
        }
        open.stream()
                .filter(version -> !version.request().id().equals(tagged.id()))
                .forEach(version -> version.body().noteNewer(tagged));
    }

    synchronized Use use() throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        while (current == null) {
            long leftNanos = deadlineNanos - System.nanoTime();
            if (isClosed || leftNanos <= 0) throw new IOException("the mount has no version");
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        return new Use(current.retain());
    }

    /** The mount point itself never waits. */
    Optional<Node> find(String path) throws IOException, InterruptedException {
        synchronized (this) {
            Pin pin = pins.get(path);
            if (pin != null) return Optional.of(new Node(pin.file, pin.version.time()));
            if (path.isEmpty() && current == null) return Optional.of(new Node(new TreeEntry.Folder(""), firstTime));
        }
        try (Use use = use()) {
            return use.version()
                    .find(path)
                    .map(entry -> new Node(entry, use.version().time()));
        }
    }

    // Files

    /** Returns a handle; empty unless there is a file. */
    OptionalLong open(String path) throws IOException, InterruptedException {
        try (Use use = use()) {
            Pin pin = pin(path, use.version(), use.version().find(path).orElse(null));
            if (pin == null) return OptionalLong.empty();
            long handle = lastHandle.incrementAndGet();
            handles.put(handle, new Handle(pin, pin.version.body().open(pin.file)));
            return OptionalLong.of(handle);
        }
    }

    private synchronized @Nullable Pin pin(String path, MountedVersion version, @Nullable TreeEntry entry) {
        Pin pin = pins.computeIfAbsent(
                path, _ -> entry instanceof TreeEntry.File file ? new Pin(version.retain(), file, path) : null);
        if (pin != null) pin.handles++;
        return pin;
    }

    /** Fills the buffer, or reads to the end of the file, and returns the number of bytes. */
    int read(long handle, ByteBuffer into, long offset) throws AgentException, IOException, InterruptedException {
        Handle open = handles.get(handle);
        Failure last = failure;
        if (last != null && last.handle() == handle && last.isYoungerThan(REPEATS)) throw new IOException(last.text());
        synchronized (this) {
            if (isClosed || open == null) throw new IOException("the mount has ended");
            readers.add(Thread.currentThread());
        }
        try {
            int count = open.file().read(into, offset);
            if (last != null
                    && last.offset() == offset
                    && last.content().equals(open.pin().file.content())) failure = null;
            return count;
        } catch (AgentException | IOException e) {
            TreeEntry.File file = open.pin().file;
            TreeId later = newest;
            String cause = later == null
                            || later.equals(open.pin().version.request().id())
                    ? ": "
                    : " of v" + open.pin().version.version().number() + ", which a later version may have replaced: ";
            failure = new Failure(
                    handle,
                    file.content(),
                    offset,
                    "cannot read " + TreePaths.quote(file.path()) + cause + e.getMessage(),
                    System.nanoTime());
            throw e;
        } finally {
            synchronized (this) {
                readers.remove(Thread.currentThread());
            }
        }
    }

    /** Why the last failed read has failed, until it succeeds or an hour has passed. */
    Optional<String> failure() {
        return Optional.ofNullable(failure)
                .filter(last -> last.isYoungerThan(FAILURE_SHOWN))
                .map(Failure::text);
    }

    void release(long handle) {
        Handle open = handles.remove(handle);
        if (open == null) return;
        open.file().close();
        synchronized (this) {
            if (--open.pin().handles > 0) return;
            pins.remove(open.pin().path);
        }
        open.pin().version.release();
    }

    /** Chooses a hidden name for each open file that the shown version lacks at its path. The caller renames them through the kernel. */
    synchronized Map<String, String> planMoves() {
        moves.clear();
        MountedVersion shown = current;
        for (Pin pin : pins.values()) {
            if (shown == null
                    || pin.version.equals(shown)
                    || TreePaths.name(pin.path).startsWith(HIDDEN_PREFIX)) continue;
            boolean isUnchanged = shown.find(pin.path).orElse(null) instanceof TreeEntry.File file
                    && file.content().equals(pin.file.content())
                    && file.isExecutable() == pin.file.isExecutable();
            if (!isUnchanged)
                moves.put(
                        pin.path,
                        TreePaths.child(TreePaths.parent(pin.path), HIDDEN_PREFIX + lastHandle.incrementAndGet()));
        }
        return Map.copyOf(moves);
    }

    /** Returns false unless this move has been planned. */
    synchronized boolean move(String from, String to) {
        if (!moves.remove(from, to)) return false;
        Pin pin = pins.remove(from);
        if (pin == null) return true; // it has been closed meanwhile
        pin.path = to;
        pins.put(to, pin);
        return true;
    }

    // Folders

    /** Returns a handle; empty unless there is a folder. */
    OptionalLong openFolder(String path) throws IOException, InterruptedException {
        try (Use use = use()) {
            if (!(use.version().find(path).orElse(null) instanceof TreeEntry.Folder folder))
                return OptionalLong.empty();
            long handle = lastHandle.incrementAndGet();
            listings.put(handle, new Listing(use.version().retain(), folder));
            return OptionalLong.of(handle);
        }
    }

    Listing listing(long handle) throws IOException {
        Listing listing = listings.get(handle);
        if (listing == null) throw new IOException("the mount has ended");
        return listing;
    }

    void releaseFolder(long handle) {
        Optional.ofNullable(listings.remove(handle)).ifPresent(Listing::close);
    }

    /** Ends the reads that wait. Every later call fails. */
    void close() {
        synchronized (this) {
            isClosed = true;
            readers.forEach(Thread::interrupt);
            if (current != null) current.release();
            current = null;
            notifyAll();
        }
        handles.keySet().forEach(this::release);
        listings.keySet().forEach(this::releaseFolder);
    }
}
