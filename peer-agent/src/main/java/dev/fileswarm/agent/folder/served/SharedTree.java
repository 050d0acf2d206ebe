package dev.fileswarm.agent.folder.served;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the body of a tree from the files of one copy. Bytes of a file whose identity has changed are sent only if they
 * still have the right hashes. Otherwise a pushed copy takes them from its {@link PushCache}. The chunks that neither has are
 * withdrawn, and the rest stays. Thread-safe.
 */
public final class SharedTree implements ContentSource {
    /** Hears that the held chunks have changed. */
    interface Listener {
        /** Names the changed file for the first loss since the copy was last intact, and passes null otherwise. */
        void heldChanged(SharedTree tree, @Nullable String changedPath);
    }

    private static final Logger log = LoggerFactory.getLogger(SharedTree.class);

    /** About a millisecond for each file. */
    private static final long FIRST_PAUSE_NANOS_PER_INDEX_BYTE = 25_000;

    private final ServedCopy copy;
    private final ContentId body;
    private final ServedCopyFolder folder;
    private final Path root;

    private final List<MetadataSource> metadata;
    private final Optional<MetadataSource> patch;
    private final ServedFilesHandle handle;
    private final PushCache cache;
    private final CopyFiles byId;

    private final boolean isCached;
    private final ChunkSet edges;
    private final Listener listener;

    @GuardedBy("this")
    private ChunkSet held;

    /** Chunks that are wrong although their files look unchanged. */
    @GuardedBy("this")
    private final ChunkSet corrupt;

    /** Set once a peer has complained; from then on all blocks are hashed before they are sent. */
    private volatile boolean isDoubted;

    private volatile boolean wasRead;
    private volatile boolean isCheckWanted;

    /** The current copy of the folder, if this one is retired. */
    private volatile @Nullable SharedTree successor;

    /** Whether a changed file has been noticed, even one that the cache makes up for. */
    private volatile boolean isEdited;

    /** The last file whose change has cost chunks; null while all are held. */
    private volatile @Nullable String changedFile;

    // Used by the thread that calls check().
    private final Map<Integer, FileIdentity> rejected = new HashMap<>();
    private final WorkBudget.Job checks;
    private boolean wasImpaired;

    SharedTree(ServedCopy copy, ServedCopyFolder folder, CacheBudget budget, WorkBudget work, Listener listener) {
        this.copy = copy;
        this.body = copy.body();
        this.folder = folder;
        this.root = copy.origin() == ServedCopy.Origin.SNAPSHOT ? folder.snapshot() : Path.of(copy.path());
        this.metadata = copy.hasBody() ? indexAndCutList(copy, folder) : folder.checkpoint();
        this.patch = folder.patch().map(MetadataSource::new);
        this.handle = new ServedFilesHandle(copy, root, folder);
        this.cache = new PushCache(folder.cache(), budget);
        this.byId = new CopyFiles(this::openToServe, cache, this::mayServeFromCache);

        this.isCached = isPushedInPlace() || Files.isDirectory(folder.cache());
        this.edges = folder.edges(body).stored();
        this.checks = work.newJob();
        this.listener = listener;
        this.corrupt = ChunkSet.none(body.layout().chunkCount());
        this.held = copy.isMissing() ? corrupt.copy() : servable();
    }

    private static List<MetadataSource> indexAndCutList(ServedCopy copy, ServedCopyFolder folder) {
        MetadataSource index =
                new MetadataSource(copy.tree().index(), folder.metadata().index());
        return copy.cuts() == null
                ? List.of(index)
                : List.of(
                        index,
                        new MetadataSource(
                                ContentId.parse(copy.cuts()), folder.metadata().cuts()));
    }

    /** The chunks that are held while no file has changed. */
    private ChunkSet servable() {
        ChunkSet chunks = copy.chunks();
        chunks.addAll(edges);
        return chunks;
    }

    public ServedCopy copy() {
        return copy;
    }

    public ServedCopyFolder folder() {
        return folder;
    }

    /** Where the files are. */
    public Path root() {
        return root;
    }

    /** Where the files are after any links, which may have taken the place of a folder that was moved. */
    Path realRoot() {
        return realPathOf(root);
    }

    /** Resolves the part of the path that exists. */
    private static Path realPathOf(Path path) {
        try {
            return RealPaths.of(path);
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null ? path : realPathOf(parent).resolve(path.getFileName());
        }
    }

    /** The index, and the cut list if this copy has it. Without a body, the contents of the checkpoint. */
    List<MetadataSource> metadata() {
        return metadata;
    }

    public Optional<MetadataSource> cutList() {
        return copy.hasBody() ? metadata.stream().skip(1).findFirst() : Optional.empty();
    }

    boolean hasPatch(ContentId content) {
        return patch.filter(source -> source.content().equals(content)).isPresent();
    }

    /** The body comes last, so that a peer that finds it also finds the index. A missing copy serves nothing. */
    List<Provider> providers() {
        Provider ofBody = new Provider(this, Provider.Reason.TREE, copy.scope(), copy.artifact());
        if (copy.isMissing()) return List.of(ofBody);
        Stream<Provider> ofMetadata = Stream.concat(patch.stream(), metadata.stream())
                .map(source -> source.provider(copy.scope()).in(copy.artifact()));
        Provider ofFiles = new FileProvider(byId, copy.artifact(), copy.scope(), !copy.hasBody()).provider();
        return Stream.concat(ofMetadata, Stream.of(ofFiles, ofBody)).toList();
    }

    Optional<String> changedFile() {
        return Optional.ofNullable(changedFile);
    }

    boolean hasChanged() {
        return isEdited || changedFile != null;
    }

    public boolean isDoubted() {
        return isDoubted;
    }

    /** The same as {@link #open}, for a request of a peer. */
    private ServedFilesHandle.Lease openToServe() throws IOException {
        wasRead = true;
        return open();
    }

    public ServedFilesHandle.Lease open() throws IOException {
        return handle.lease();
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
        if (!copy.hasBody()) throw new ChunkWithdrawnException();
        wasRead = true;
        cache.uploads().note();
        ByteBuffer blocks = into.slice();
        long offset = body.layout().offsetOf(run);
        try (ServedFilesHandle.Lease lease = handle.lease()) {
            if (edges.contains(run.chunk())) {
                if (folder.edges(body).read(run, into)
                        && lease.files().wrongBlocks(blocks, offset).isEmpty()) return;
                withdraw(lease.files(), run.chunk(), List.of());
                throw new ChunkWithdrawnException();
            }
            List<TreeEntry.File> suspects = lease.files().read(into, offset);
            boolean isTrusted =
                    suspects.isEmpty() && !isDoubted && !lease.files().hasMappedFiles();
            if (isTrusted || repair(lease.files(), blocks, offset)) return;
            withdraw(lease.files(), run.chunk(), suspects);
            throw new ChunkWithdrawnException();
        }
    }

    @Override
    public boolean readFiles(ByteBuffer into, long offset) throws IOException {
        if (isDoubted || copy.isMissing() || !copy.hasBody()) return false;
        wasRead = true;
        try (ServedFilesHandle.Lease lease = handle.lease()) {
            return !lease.files().hasMappedFiles()
                    && lease.files().read(into, offset).isEmpty();
        }
    }

    /** Replaces wrong blocks with cached ones, and returns whether all are right now. */
    private boolean repair(ServedFiles open, ByteBuffer blocks, long bodyOffset) throws IOException {
        List<Integer> wrong = open.wrongBlocks(blocks, bodyOffset);
        if (wrong.isEmpty()) return true;

        isEdited = true;
        if (!mayServeFromCache()) return false;

        for (int position : wrong) {
            ByteBuffer block = blocks.slice(position, Math.min(ChunkLayout.BLOCK_BYTES, blocks.limit() - position));
            if (!cache.read(open, block, bodyOffset + position)) return false;
        }
        return true;
    }

    /** Deleting the whole folder retracts its version. */
    private boolean mayServeFromCache() {
        return isPushedInPlace() && Files.exists(root);
    }

    /** The cache of a download serves only history. */
    public boolean isCached() {
        return isCached;
    }

    private boolean isPushedInPlace() {
        return copy.origin() == ServedCopy.Origin.PUSHED;
    }

    /** Returns the chunks that cannot be served without a file. */
    private List<ChunkIndex> chunksNeeding(ServedFiles open, TreeEntry.File file) throws IOException {
        if (!copy.hasBody())
            return mayServeFromCache() && cache.covers(open, file.bodyOffset(), file.bodyEnd())
                    ? List.of()
                    : ChunkSet.all(body.chunkCount()).stream().toList();
        List<ChunkIndex> overlapping = BodyRange.chunksOf(body, file).toList();
        if (!mayServeFromCache()) return Collections.unmodifiableList(overlapping);

        List<ChunkIndex> uncached = new ArrayList<>();
        for (ChunkIndex chunk : overlapping) {
            long start = body.layout().chunkOffset(chunk);
            long end = start + body.layout().chunkLength(chunk);
            if (!cache.covers(open, Math.max(start, file.bodyOffset()), Math.min(end, file.bodyEnd())))
                uncached.add(chunk);
        }
        return Collections.unmodifiableList(uncached);
    }

    /** Of several suspects only one may be at fault, so only the chunk is withdrawn until the next {@link #check}. */
    private void withdraw(ServedFiles open, ChunkIndex chunk, List<TreeEntry.File> suspects) throws IOException {
        ChunkSet rest;
        synchronized (this) {
            if (suspects.isEmpty()) corrupt.add(chunk);
            rest = held.copy();
        }
        rest.remove(chunk);
        if (suspects.size() == 1) chunksNeeding(open, suspects.getFirst()).forEach(rest::remove);
        hold(
                rest,
                suspects.isEmpty()
                        ? "a file"
                        : TreePaths.quote(suspects.getFirst().path()));
    }

    @Override
    public byte[] chunkHashes(int first, int count) throws IOException {
        try (ServedFilesHandle.Lease lease = handle.lease()) {
            return lease.files().manifest().slice(first, count);
        }
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        if (!copy.hasBody()) throw new ChunkWithdrawnException();
        try (ServedFilesHandle.Lease lease = handle.lease()) {
            return lease.files().blockHashes(new BlockRun(chunk, first, count));
        }
    }

    @Override
    public void doubted() {
        isDoubted = true;
    }

    /** A push or a download has just checked every file. Call this before the tree is served. */
    void postponeFirstCheck() {
        checks.postpone(
                WorkBudget.Kind.COPIES,
                FIRST_PAUSE_NANOS_PER_INDEX_BYTE
                        * folder.metadata().index().toFile().length());
    }

    /** Takes over the cache of a copy that this one makes obsolete. Call this before the tree is served. */
    void inheritCache(SharedTree former) {
        if (isCached()
                && former.isCached()
                && !former.isRetired()
                && copy.scope().equals(former.copy.scope())) cache.inherit(former.cache);
    }

    /** Whether the cache may be about to get more files. */
    public boolean isFillingCache() {
        return cache.isFilling();
    }

    PushCache cache() {
        return cache;
    }

    /** From now on the files are checked only once after each call, so that a watched folder at rest costs no more than any other. */
    void retire(SharedTree current) {
        successor = current;
        cache.retire();
        isCheckWanted = true;
    }

    public boolean isRetired() {
        return cache.isRetired();
    }

    /** Completes the cache of a copy that has one. A failure costs only the cache. */
    CacheCoverage fillCache(LocalBytes earlier) {
        if (!isCached() || isRetired()) return CacheCoverage.NONE;

        try (ServedFilesHandle.Lease lease = handle.lease()) {
            return cache.fill(lease.files(), earlier);
        } catch (IOException | UncheckedIOException e) {
            log.info("cannot fill the cache of {}: {}", copy.reference(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return CacheCoverage.NONE;
    }

    void clearCache() {
        try {
            cache.clear();
        } catch (IOException e) {
            log.warn("cannot delete the cache of {}: {}", copy.reference(), e.toString());
        }
    }

    /** Fills the cache and checks the files if that is due, and closes the metadata if no peer has read since the last call. */
    void maintain(Duration interval, boolean evenIfNotDue) throws IOException, InterruptedException {
        try {
            boolean isDue =
                    (checks.isDue() || (changedFile != null && !wasImpaired)) && (isCheckWanted || !isRetired());
            if (!isDue && !evenIfNotDue) return;
            if (!Files.exists(root)) return; // ServedCopyChecks reports that, and no single file
            isCheckWanted = false;
            checks.begin();
            fillCache(LocalBytes.NONE);
            check();
            wasImpaired = changedFile != null;
            checks.end(wasImpaired ? WorkBudget.Kind.WAITING : WorkBudget.Kind.COPIES, interval.toNanos());
            if (isRetired() || cache.isClosed()) checks.release();
        } finally {
            if (!wasRead) handle.closeIfIdle();
            wasRead = false;
        }
    }

    /** Withdraws the uncached chunks of changed files, and holds those of restored files again. */
    private void check() throws IOException, InterruptedException {
        ChunkSet intact = servable();
        String firstChanged = null;
        boolean hasEdits = false;
        try (ServedFilesHandle.Lease lease = handle.lease()) {
            PathFilter filter = copy.selection().within(lease.files().index());
            for (TreeEntry.File file : filesToCheck(lease.files().index())) {
                if (Thread.interrupted()) throw new InterruptedException("checking " + root);
                if (file.sizeBytes() == 0
                        || !filter.selects(file)
                        || lease.files().isIntact(file, rejected)) continue;
                hasEdits = true;
                List<ChunkIndex> lost = chunksNeeding(lease.files(), file);
                lost.forEach(intact::remove);
                if (firstChanged == null && !lost.isEmpty()) firstChanged = TreePaths.quote(file.path());
            }
        }
        isEdited = hasEdits;
        hold(intact, firstChanged);
    }

    /** A retired copy leaves the files that the current one also has to the checks of that one. */
    private Iterable<TreeEntry.File> filesToCheck(TreeIndex index) {
        SharedTree current = successor;
        if (current == null || current.hasChanged()) return index.files();
        try (ServedFilesHandle.Lease lease = current.open()) {
            BitSet changed = new BitSet();
            for (EntryPair change : lease.files().index().changesSince(index)) {
                if (change.former() instanceof TreeEntry.File file) changed.set(file.number());
            }
            return index.files(changed::get);
        } catch (IOException e) {
            return index.files(); // it has just been withdrawn
        }
    }

    private void hold(ChunkSet chunks, @Nullable String changedPath) {
        if (cache.isClosed()) return; // this copy is being replaced, which is no loss to report

        boolean wasIntact;
        synchronized (this) {
            chunks.removeAll(corrupt);
            if (chunks.equals(held)) return;
            wasIntact = held.equals(servable());
            held = chunks;
            if (changedPath != null || held.equals(servable())) changedFile = changedPath;
        }
        listener.heldChanged(this, wasIntact ? changedPath : null);
    }

    void close() {
        cache.close();

        handle.close();
        checks.release();
    }
}
