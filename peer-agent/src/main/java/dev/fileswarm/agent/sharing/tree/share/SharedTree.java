package dev.fileswarm.agent.sharing.tree.share;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileIdentity;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeId;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.swarm.library.Hold;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the body of a tree from the files of one copy. Bytes of a file whose identity has changed are sent only if they
 * still have the right hashes; otherwise the chunks that overlap the file are withdrawn, and the rest stays. Thread-safe.
 */
final class SharedTree implements ContentSource {
    /** Hears that the held chunks have changed. */
    interface Listener {
        /** Names the changed file for the first loss since the copy was last intact, and passes null otherwise. */
        void heldChanged(SharedTree tree, @Nullable String changedPath);
    }

    /** A copy is checked for changes during at most 1 % of the time. */
    private static final int CHECK_PAUSE_FACTOR = 100;

    /** The same share by estimate: about a millisecond for each file. */
    private static final long FIRST_PAUSE_NANOS_PER_INDEX_BYTE = 25_000;

    private final TreeCopy copy;
    private final ContentId body;
    private final CopyFolder folder;
    private final Path root;

    private final List<MetadataSource> metadata;
    private final Optional<MetadataSource> patch;
    private final CopyHandle handle;
    private final Listener listener;

    @GuardedBy("this")
    private ChunkSet held;

    /** Chunks that are wrong although their files look unchanged. */
    @GuardedBy("this")
    private final ChunkSet corrupt;

    /** Set once a peer has complained; from then on all blocks are hashed before they are sent. */
    private volatile boolean isDoubted;

    private volatile boolean wasRead;

    /** The file whose change was noticed last; null while the copy is intact. */
    private volatile @Nullable String changedFile;

    // Used by the thread that calls check().
    private final Map<Integer, FileIdentity> rejected = new HashMap<>();
    private long nextCheckNanos = System.nanoTime();

    SharedTree(TreeCopy copy, CopyFolder folder, Listener listener) {
        this.copy = copy;
        this.body = ContentId.parse(copy.body());
        this.folder = folder;
        this.root = copy.origin() == TreeCopy.Origin.SNAPSHOT ? folder.snapshot() : Path.of(copy.path());
        MetadataSource index = new MetadataSource(
                TreeId.parse(copy.tree()).index(), folder.metadata().index());
        this.metadata = copy.cuts() == null
                ? List.of(index)
                : List.of(
                        index,
                        new MetadataSource(
                                ContentId.parse(copy.cuts()), folder.metadata().cuts()));
        this.patch = folder.patch().map(MetadataSource::new);
        this.handle = new CopyHandle(copy, root, folder);
        this.listener = listener;
        this.corrupt = ChunkSet.none(body.layout().chunkCount());
        this.held = copy.missingSinceMillis() == 0 ? copy.chunks() : corrupt.copy();
    }

    TreeCopy copy() {
        return copy;
    }

    CopyFolder folder() {
        return folder;
    }

    /** Where the files are. */
    Path root() {
        return root;
    }

    /** Where the files are after any links, which may have taken the place of a folder that was moved. */
    Path realRoot() {
        return realPathOf(root);
    }

    /** Resolves the part of the path that exists. */
    private static Path realPathOf(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null ? path : realPathOf(parent).resolve(path.getFileName());
        }
    }

    /** The index, and the cut list if this copy has it. */
    List<MetadataSource> metadata() {
        return metadata;
    }

    boolean hasPatch(ContentId content) {
        return patch.filter(source -> source.content().equals(content)).isPresent();
    }

    /** The body comes last, so that a peer that finds it also finds the index. A missing copy serves nothing. */
    List<Hold> holds() {
        Stream<Hold> ofMetadata = copy.missingSinceMillis() == 0
                ? Stream.concat(patch.stream(), metadata.stream()).map(source -> source.hold(copy.scope()))
                : Stream.empty();
        return Stream.concat(ofMetadata, Stream.of(new Hold(this, Hold.Reason.TREE, copy.scope())))
                .toList();
    }

    Optional<String> changedFile() {
        return Optional.ofNullable(changedFile);
    }

    boolean isDoubted() {
        return isDoubted;
    }

    CopyHandle.Lease open() throws IOException {
        return handle.lease();
    }

    LeasedCopy lease() throws IOException {
        return new LeasedCopy(this, open());
    }

    @Override
    public ContentId content() {
        return body;
    }

    @Override
    public synchronized ChunkSet held() {
        return held.copy();
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        wasRead = true;
        try (CopyHandle.Lease lease = handle.lease()) {
            ByteBuffer blocks = into.slice();
            List<TreeEntry.File> suspects =
                    lease.copy().read(into, body.layout().offsetOf(run));
            boolean isTrusted =
                    suspects.isEmpty() && !isDoubted && !lease.copy().hasMappedFiles();
            if (isTrusted || lease.copy().matches(run, blocks)) return;
            withdraw(run.chunk(), suspects);
            throw new ChunkWithdrawnException();
        }
    }

    /** Of several suspects only one may be at fault, so only the chunk is withdrawn until the next {@link #check}. */
    private void withdraw(ChunkIndex chunk, List<TreeEntry.File> suspects) {
        ChunkSet rest;
        synchronized (this) {
            if (suspects.isEmpty()) corrupt.add(chunk);
            rest = held.copy();
        }
        rest.remove(chunk);
        if (suspects.size() == 1) BodyRange.chunksOf(body, suspects.getFirst()).forEach(rest::remove);
        hold(
                rest,
                suspects.isEmpty()
                        ? "a file"
                        : TreePaths.quote(suspects.getFirst().path()));
    }

    @Override
    public byte[] chunkHashes(int first, int count) throws IOException {
        try (CopyHandle.Lease lease = handle.lease()) {
            return lease.copy().manifest().slice(first, count);
        }
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        try (CopyHandle.Lease lease = handle.lease()) {
            return lease.copy().blockHashes(new BlockRun(chunk, first, count));
        }
    }

    @Override
    public void doubted() {
        isDoubted = true;
    }

    /** A push or a download has just checked every file. Call this before the tree is served. */
    void postponeFirstCheck() {
        nextCheckNanos +=
                FIRST_PAUSE_NANOS_PER_INDEX_BYTE * metadata.getFirst().content().sizeBytes();
    }

    /** Checks the files if that is due, and closes the metadata if no peer has read since the last call. */
    void maintain(boolean evenIfNotDue) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try {
            if (!evenIfNotDue && startNanos - nextCheckNanos < 0) return;
            check();
            nextCheckNanos = startNanos + CHECK_PAUSE_FACTOR * (System.nanoTime() - startNanos);
        } finally {
            if (!wasRead) handle.closeIfIdle();
            wasRead = false;
        }
    }

    /** Withdraws the chunks of changed files, and holds those of restored files again. */
    private void check() throws IOException, InterruptedException {
        ChunkSet intact = copy.chunks();
        PathFilter filter = PathFilter.of(copy.include(), copy.exclude());
        String firstChanged = null;
        try (CopyHandle.Lease lease = handle.lease()) {
            for (TreeEntry.File file : lease.copy().index().files()) {
                if (Thread.interrupted()) throw new InterruptedException("checking " + root);
                if (file.sizeBytes() == 0
                        || !filter.selects(file)
                        || lease.copy().isIntact(file, rejected)) continue;
                BodyRange.chunksOf(body, file).forEach(intact::remove);
                if (firstChanged == null) firstChanged = TreePaths.quote(file.path());
            }
        }
        hold(intact, firstChanged);
    }

    private void hold(ChunkSet chunks, @Nullable String changedPath) {
        boolean wasIntact;
        synchronized (this) {
            chunks.removeAll(corrupt);
            if (chunks.equals(held)) return;
            wasIntact = held.equals(copy.chunks());
            held = chunks;
            if (changedPath != null || held.equals(copy.chunks())) changedFile = changedPath;
        }
        listener.heldChanged(this, wasIntact ? changedPath : null);
    }

    void close() {
        handle.close();
    }
}
