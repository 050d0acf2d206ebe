package dev.fileswarm.agent.download.ondemand;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.download.byid.FileOrigin;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and fetches the files of one version by their ids. It needs no index. Thread-safe. */
final class FilesOfVersion {
    /** A body's chunks would bring many other bytes with a range that is shorter than so many of them. */
    private static final int MIN_BODY_CHUNKS = 4;

    private final TreeReader owner;
    private final ContentReader reader;
    private final TreeRequest version;

    /** Null if the version is a change. */
    private final @Nullable ScopedContent body;

    private final @Nullable ArtifactCache cache;
    private final FileSource copies;
    private volatile FileOrigin origin;
    private volatile boolean isSuperseded;

    FilesOfVersion(TreeReader owner, TreeDownload download, @Nullable ArtifactCache cache) {
        this.owner = owner;
        this.reader = owner.contents();
        this.version = download.tree();
        this.body = download.id().isChange() ? null : new ScopedContent(download.body(), version.scope());
        this.cache = cache;
        this.origin = owner.indexes().chains().originOf(version);
        // A bucket serves a body by chunks.
        this.copies = owner.library()
                .filesOf(version.artifact(), version.scope(), source -> body == null || !source.isRemote());
    }

    TreeReader owner() {
        return owner;
    }

    @Nullable
    ScopedContent body() {
        return body;
    }

    /** Null if what is fetched ahead would not be kept. */
    @Nullable
    Guesses guesses() {
        return cache == null ? null : owner.guessesFor(version.id());
    }

    void noteNewer(TreeRequest newer) {
        if (body == null || !newer.scope().equals(version.scope())) return;
        origin = owner.indexes().chains().originOf(newer);
        isSuperseded = true;
    }

    boolean isSuperseded() {
        return isSuperseded;
    }

    /** Whether so many bytes had better come by id than as chunks of the body. */
    boolean prefersId(long sizeBytes) {
        if (body == null || isSuperseded) return true;
        ChunkLayout layout = body.layout();
        return layout.chunkCount() > 1 && sizeBytes < MIN_BODY_CHUNKS * layout.maxChunkLength();
    }

    /** The same for a part of a large file, whose own chunks may be smaller than the body's. */
    boolean prefersId(TreeEntry.File file, long partBytes) {
        long chunkBytes = body == null ? 0 : body.layout().maxChunkLength();
        return prefersId(file.sizeBytes())
                || Math.max(partBytes, file.content().layout().maxChunkLength()) < chunkBytes;
    }

    /** Returns the body, whose chunks are about to be fetched. */
    ScopedContent useBody() {
        ScopedContent used = Objects.requireNonNull(body);
        if (cache != null) cache.noteBody(used.id(), owner.indexes().fileOf(version));
        return used;
    }

    boolean isInHeldChunks(TreeEntry.File file, ByteSpan range) {
        return body != null && reader.holds(body, range.shifted(file.bodyOffset()));
    }

    ScopedContent contentOf(TreeEntry.File file) {
        return new ScopedContent(file.content(), version.scope());
    }

    /** Call this before a large file is fetched as a content of its own. */
    Lingering.Lease<Library.Registration> detour(TreeEntry.File file) {
        if (cache != null) cache.announce();
        return owner.detour(contentOf(file), origin);
    }

    /** The places on this machine that have a range of a file, apart from the chunks of this version's body. */
    private Stream<FileBytes> placesOf(TreeEntry.File file, ByteSpan range) {
        Stream<FileBytes> inCopies = switch (reader.localUse()) {
            case TRUSTED -> copies.find(file.content()).stream();
            case VERIFIED -> copies.find(file.content()).filter(place -> isVerified(file, place)).stream();
            case IGNORED -> Stream.empty();
        };
        Stream<FileBytes> inBodies = Optional.ofNullable(cache).stream()
                .flatMap(known -> known.findInBodies(file.content(), range, body == null ? null : body.id()).stream());
        return Stream.concat(inCopies, inBodies);
    }

    /** Hashing a large file would take long, so only a version without a body relies on its size and times. */
    private boolean isVerified(TreeEntry.File file, FileBytes place) {
        try {
            return file.isLarge() ? body == null : place.has(file.content());
        } catch (IOException interrupted) {
            return false;
        }
    }

    boolean isHere(TreeEntry.File file, ByteSpan range) {
        return placesOf(file, range).findAny().isPresent();
    }

    /** Fills a buffer from an offset in the file, and returns whether this machine has those bytes. The buffer's position stays. */
    boolean readHere(TreeEntry.File file, ByteBuffer into, long offset) {
        LocalBytes here = _ -> placesOf(file, new ByteSpan(offset, offset + into.remaining()));
        return here.read(file, offset, into);
    }

    boolean isOnline(TreeEntry.File large) throws InterruptedException {
        try (Lingering.Lease<RemoteFiles> remote = owner.remoteFiles(origin)) {
            return remote.value().has(large.content(), /* isPatient= */ isSuperseded);
        }
    }

    /** Fetches small files into the cache, and passes them to the receiver. If there is a body to fall back on, it asks only once. */
    void fetchSmall(Collection<ContentId> files, BiConsumer<ContentId, ByteBuffer> receiver)
            throws AgentException, IOException, InterruptedException {
        fetchSmall(files, /* waits= */ body == null, receiver);
    }

    private void fetchSmall(Collection<ContentId> files, boolean waits, BiConsumer<ContentId, ByteBuffer> receiver)
            throws AgentException, IOException, InterruptedException {
        if (files.isEmpty()) return;
        BiConsumer<ContentId, ByteBuffer> caching = cache == null ? receiver : receiver.andThen(cache::put);
        try (Lingering.Lease<RemoteFiles> remote = owner.remoteFiles(origin)) {
            if (waits) remote.value().fetch(files, caching);
            else remote.value().tryFetch(files, /* isPatient= */ isSuperseded, caching);
        }
    }

    /**
     * Fetches those files into the cache that this machine lacks. Takes them in the order of the index.
     *
     * @param isGuess whether to leave out what does not come at once by id
     */
    void prefetch(List<TreeEntry.File> files, boolean isGuess)
            throws AgentException, IOException, InterruptedException {
        List<TreeEntry.File> missing = files.stream().filter(this::isMissing).toList();
        long bytes = missing.stream().mapToLong(TreeEntry.File::sizeBytes).sum();
        if (isGuess && bytes > reader.capacityBytes() / 2) return;
        if (prefersId(isGuess ? bytes : Long.MAX_VALUE)) {
            prefetchById(missing, /* waits= */ body == null && !isGuess);
            if (body == null || isGuess) return;
            missing = missing.stream().filter(this::isMissing).toList();
        }
        if (missing.isEmpty()) return;
        reader.prefetch(
                useBody(),
                missing.stream()
                        .map(file -> new ByteSpan(file.bodyOffset(), file.bodyEnd()))
                        .toList());
    }

    private void prefetchById(List<TreeEntry.File> files, boolean waits)
            throws AgentException, IOException, InterruptedException {
        fetchSmall(
                files.stream()
                        .filter(file -> !file.isLarge())
                        .map(TreeEntry.File::content)
                        .distinct()
                        .toList(),
                waits,
                (_, _) -> {});
        for (TreeEntry.File file : files) {
            if (!file.isLarge() || !(waits || isOnline(file))) continue;
            try (Lingering.Lease<Library.Registration> _ = detour(file)) {
                reader.prefetch(contentOf(file), List.of(new ByteSpan(0, file.sizeBytes())));
            }
        }
    }

    private boolean isMissing(TreeEntry.File file) {
        if (file.sizeBytes() == 0) return false;
        ByteSpan whole = new ByteSpan(0, file.sizeBytes());
        return !isInHeldChunks(file, whole)
                && !isHere(file, whole)
                && !(file.isLarge() && reader.holds(contentOf(file), whole));
    }
}
