package dev.fileswarm.agent.download.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.reader.LocalData;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the streams of one content a common {@link TreeReader}, whose cache lasts as long as they do. Thread-safe. */
@NullMarked
public final class StreamReaders {
    /** A stream reads ahead by a quarter of this. */
    public static final long DEFAULT_CACHE_BYTES = 128 << 20;

    private static final Logger log = LoggerFactory.getLogger(StreamReaders.class);

    private record Key(ScopedContent content, FetchOptions options) {}

    private record Shared(TreeReader reader, Path folder, List<AgentListener> listeners) {}

    /** One stream's use of a reader. */
    record Lease(TreeReader reader, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    private final TreeReader.Parts parts;
    private final Path root;
    private final long cacheBytes;
    private final DiskRoom room;

    @GuardedBy("this")
    private final Map<Key, Shared> open = new HashMap<>();

    /** Deletes what an earlier run has left in the folder. */
    public StreamReaders(TreeReader.Parts parts, Path root, long cacheBytes, DiskRoom room) {
        this.parts = parts;
        this.root = root;
        this.cacheBytes = cacheBytes;
        this.room = room;
        delete(root);
    }

    /** The listener gets the events of the reader's downloads, and must not block. */
    synchronized Lease lease(FetchRequest request, AgentListener listener) throws IOException {
        Key key = new Key(request.scopedContent(), request.options());
        Shared known = open.get(key);
        Shared shared = known == null ? create(request.options()) : known;
        open.put(key, shared);
        shared.listeners().add(listener);
        return new Lease(shared.reader(), () -> release(key, shared, listener));
    }

    private Shared create(FetchOptions options) throws IOException {
        List<AgentListener> listeners = new CopyOnWriteArrayList<>();
        ContentReader.Swarm swarm = new ContentReader.Swarm(
                parts.transfers().library(),
                options.from() == null ? LocalData.Use.VERIFIED : LocalData.Use.IGNORED,
                new OnDemandTransfers(parts.transfers(), options),
                event -> listeners.forEach(listener -> listener.on(event)));
        Path folder = Files.createTempDirectory(Files.createDirectories(root), "stream");
        // The download itself gives up as the options say.
        ContentReader reader = new ContentReader(
                folder,
                folder.resolve("tmp"),
                folder.resolve("incoming"),
                cacheBytes,
                room,
                ContentReader.Timeouts.NONE,
                swarm);
        return new Shared(new TreeReader(reader, parts, options, /* folder= */ null), folder, listeners);
    }

    private void release(Key key, Shared shared, AgentListener listener) {
        synchronized (this) {
            shared.listeners().remove(listener);
            if (!shared.listeners().isEmpty()) return;
            open.remove(key);
        }
        shared.reader().close();
        shared.reader().contents().close();
        delete(shared.folder());
    }

    private static void delete(Path folder) {
        try {
            Folders.deleteRecursively(folder);
        } catch (IOException e) {
            log.warn("cannot delete leftover stream data in {}: {}", folder, e.toString());
        }
    }
}
