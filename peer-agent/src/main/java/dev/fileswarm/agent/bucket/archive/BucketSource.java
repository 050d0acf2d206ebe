package dev.fileswarm.agent.bucket.archive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves one content from its objects. The cache verifies each object against its name, and each chunk is verified against the content's id
 * before its first byte is served. Thread-safe.
 */
final class BucketSource implements ContentSource {
    /** A link sends nothing else while its upload waits. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    /** Hears of an object that cannot be read. */
    interface Listener {
        void failed(StoredObject object, AgentException failure);
    }

    private interface Access<T> {
        T run() throws AgentException, IOException, InterruptedException;
    }

    private final VersionRecord.Content archived;
    private final ChunkLayout layout;
    private final ArtifactPrefix prefix;
    private final ObjectCache cache;
    private final Listener listener;
    private final StoredObject mapObject;

    @GuardedBy("this")
    private ChunkSet held;

    @GuardedBy("this")
    private ChunkSet verified;

    /** Null while the content is not being read. */
    private volatile @Nullable ObjectMap openMap;

    /** The map names intact objects that are not the content. */
    private volatile boolean isMapWrong;

    /** Holds nothing before the first {@link #audit}. */
    BucketSource(VersionRecord.Content archived, ArtifactPrefix prefix, ObjectCache cache, Listener listener) {
        this.archived = archived;
        this.layout = archived.content().layout();
        this.prefix = prefix;
        this.cache = cache;
        this.listener = listener;
        this.mapObject = prefix.object(archived.scope(), archived.map());
        this.held = ChunkSet.none(layout.chunkCount());
        this.verified = held.copy();
    }

    Provider provider() {
        return new Provider(this, Provider.Reason.BUCKET, archived.scope(), prefix.artifact());
    }

    /** Holds the chunks whose objects have no problem, and returns the first problem. */
    Optional<AgentException> audit(Inventory inventory, Function<StoredObject, Optional<AgentException>> problemOf)
            throws AgentException, IOException, InterruptedException {
        ObjectMap map = null;
        AgentException first = null;
        try {
            if (isMapWrong) throw StoredObject.damaged(mapObject.path());
            inventory.requireRestored(Stream.of(mapObject));
            first = problemOf.apply(mapObject).orElse(null);
            if (first == null) {
                map = readMap();
                inventory.requireRestored(objects(map));
            }
        } catch (AgentException e) {
            first = StoredObject.confine(e);
        }
        ChunkSet intact = map == null ? ChunkSet.none(layout.chunkCount()) : ChunkSet.all(layout.chunkCount());
        for (int i = 0; map != null && i < map.count(); i++) {
            Optional<AgentException> problem = problemOf.apply(object(map, i));
            if (problem.isEmpty()) continue;
            if (first == null) first = problem.get();
            IntStream.rangeClosed(
                            layout.chunkAt(map.start(i)).value(),
                            layout.chunkAt(map.end(i) - 1).value())
                    .mapToObj(ChunkIndex::new)
                    .forEach(intact::remove);
        }
        synchronized (this) {
            held = intact;
        }
        return Optional.ofNullable(first);
    }

    /** Frees the map's memory until the next read. */
    void closeMap() {
        openMap = null;
    }

    @Override
    public ContentId content() {
        return archived.content();
    }

    @Override
    public synchronized ChunkSet held() {
        return held.copy();
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public boolean prepare(BlockRun run) throws InterruptedException {
        try {
            if (openMap == null && !cache.await(mapObject, PATIENCE)) return false;
            ObjectMap map = map();
            int first = map.objectAt(layout.offsetOf(run));
            long chunkEnd = layout.chunkOffset(run.chunk()) + layout.chunkLength(run.chunk());
            int last = Math.min(map.objectAt(chunkEnd - 1), first + cache.maxReadAhead());
            readAhead(map, first, last);
            for (int i = first; i <= last; i++) {
                if (!cache.await(object(map, i), PATIENCE)) return false;
            }
            return true;
        } catch (AgentException | IOException | CancellationException e) {
            return true; // the read reports it
        }
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        verify(run.chunk());
        readAt(into, layout.offsetOf(run));
    }

    /** Fills the buffer from any offset. */
    void readRange(ByteBuffer into, long offset) throws IOException {
        for (int chunk :
                new ByteSpan(offset, offset + into.remaining()).chunks(layout).toArray()) verify(new ChunkIndex(chunk));
        readAt(into, offset);
    }

    @Override
    public byte[] chunkHashes(int first, int count) throws IOException {
        return map().manifest().slice(first, count);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        verify(chunk);
        return BlockHasher.hashesOf(this::readAt, layout, new BlockRun(chunk, first, count));
    }

    @Override
    public synchronized void doubted() {
        verified = ChunkSet.none(layout.chunkCount());
    }

    private void verify(ChunkIndex chunk) throws IOException {
        synchronized (this) {
            if (verified.contains(chunk)) return;
        }
        if (!matches(chunk)) {
            // The local disk may be at fault, so the map is blamed only if fresh objects are wrong too.
            ObjectMap map = map();
            long start = layout.chunkOffset(chunk);
            IntStream.rangeClosed(map.objectAt(start), map.objectAt(start + layout.chunkLength(chunk) - 1))
                    .forEach(i -> cache.forget(object(map, i)));
            if (!matches(chunk)) {
                isMapWrong = true;
                listener.failed(mapObject, StoredObject.damaged(mapObject.path()));
                throw new ChunkWithdrawnException();
            }
        }
        synchronized (this) {
            verified.add(chunk);
        }
    }

    private boolean matches(ChunkIndex chunk) throws IOException {
        byte[] hashes = BlockHasher.hashesOf(this::readAt, layout, new BlockRun(chunk, 0, layout.blockCount(chunk)));
        return MerkleTree.chunkHash(layout, hashes).equals(map().manifest().hashOf(chunk));
    }

    private void readAt(ByteBuffer into, long offset) throws IOException {
        ObjectMap map = map();
        for (long position = offset; into.hasRemaining(); ) {
            int number = map.objectAt(position);
            StoredObject object = object(map, number);
            long objectOffset = position - map.start(number);
            int length = (int) Math.min(into.remaining(), map.end(number) - position);
            if (objectOffset == 0) readAhead(map, number, number);
            access(object, () -> {
                cache.read(object, into.slice(into.position(), length), objectOffset);
                return into.position(into.position() + length);
            });
            position += length;
        }
    }

    /** Reads ahead twice as far as the cached objects reach back, so that a random read costs only its own objects. */
    private void readAhead(ObjectMap map, int first, int last) {
        int ahead = 0;
        for (int i = first - 1; ahead < cache.maxReadAhead() && i >= -2 && (i < 0 || cache.knows(object(map, i))); i--)
            ahead += 2;
        for (int i = first; i <= Math.min(Math.max(last, first + ahead), map.count() - 1); i++)
            cache.readAhead(object(map, i));
    }

    private ObjectMap map() throws IOException {
        ObjectMap map = openMap;
        if (map == null) {
            map = access(mapObject, this::readMap);
            openMap = map;
        }
        return map;
    }

    private ObjectMap readMap() throws AgentException, IOException, InterruptedException {
        return ObjectMap.read(archived.content(), mapObject, into -> cache.read(mapObject, into, 0));
    }

    private Stream<StoredObject> objects(ObjectMap map) {
        return IntStream.range(0, map.count()).mapToObj(number -> object(map, number));
    }

    private StoredObject object(ObjectMap map, int number) {
        return prefix.object(archived.scope(), map.id(number));
    }

    private <T> T access(StoredObject object, Access<T> access) throws IOException {
        try {
            return access.run();
        } catch (AgentException e) {
            listener.failed(object, e);
            if (StoredObject.isLasting(e)) throw new ChunkWithdrawnException();
            if (e.is(ErrorCode.BUCKET_UNAVAILABLE)) throw new FileInDoubtException(e.getMessage());
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + object.path());
        }
    }
}
