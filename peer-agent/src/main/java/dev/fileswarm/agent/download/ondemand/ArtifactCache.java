package dev.fileswarm.agent.download.ondemand;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.FileIds;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.download.reader.CachedFiles;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.InvalidValue;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the cached files of one artifact and scope by their ids, so that the cache survives a new version. Thread-safe.
 *
 * <p>Its folder has the small files that came by id. It also has a link to the index of each of the last versions whose bodies were read. Such
 * an index says where a file lies among the cached chunks. The artifact's id is announced once the cache has a file to pass on.
 */
final class ArtifactCache implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ArtifactCache.class);
    private static final String NAME = "artifact.json";

    /** Searching an index takes 16 bytes of memory for each of its files. */
    private static final int MAX_BODIES = 4;

    record Name(ArtifactId artifact, @Nullable String scope) {}

    private record OpenIndex(TreeIndex index, FileIds ids) {}

    private final Path folder;
    private final Name name;
    private final Scope scope;
    private final ContentReader reader;
    private final Library library;
    private final CachedFiles small;
    private final Lingering<ContentId, Optional<OpenIndex>> indexes =
            new Lingering<>(open -> open.ifPresent(ArtifactCache::close));

    /** The most recently read first. */
    @GuardedBy("this")
    private final SequencedSet<ContentId> bodies = new LinkedHashSet<>();

    @GuardedBy("this")
    private Library.@Nullable Registration served;

    @GuardedBy("this")
    private boolean isClosed;

    ArtifactCache(Path parent, Name name, ContentReader reader, Library library) {
        this.scope = Scope.ofStored(name.scope());
        this.folder =
                parent.resolve(FileProvider.idOf(name.artifact(), scope).root().toString());
        this.name = name;
        this.reader = reader;
        this.library = library;
        this.small = reader.openFiles(folder.resolve("small"));
    }

    /** Takes over a folder of an earlier run. It deletes one that has nothing of use, and then returns empty. */
    static Optional<ArtifactCache> restore(Path folder, ContentReader reader, Library library) throws IOException {
        Optional<ArtifactCache> cache = (Files.isRegularFile(folder.resolve(NAME))
                        ? StoredJson.readIfIntact(folder.resolve(NAME), Name.class)
                        : Optional.<Name>empty())
                .map(name -> new ArtifactCache(folder.resolveSibling(""), name, reader, library));
        if (cache.isPresent() && cache.get().restore()) return cache;
        Folders.deleteRecursively(folder);
        return Optional.empty();
    }

    private synchronized boolean restore() throws IOException {
        for (String id :
                Objects.requireNonNullElse(folder.resolve("indexes").toFile().list(), new String[0])) {
            try {
                ContentId body = ContentId.parse(id);
                if (reader.cached(new ScopedContent(body, scope)).isEmpty()) Files.delete(indexOf(body));
                else bodies.add(body);
            } catch (InvalidValue.OfContentId e) {
                log.info("ignoring {} in {}, whose name is not a content id", id, folder);
            }
        }
        if (!small.isEmpty()) announce();
        return !small.isEmpty() || !bodies.isEmpty();
    }

    Name name() {
        return name;
    }

    private Path indexOf(ContentId body) {
        return folder.resolve("indexes", body.toString());
    }

    private void createFolder() throws IOException {
        if (Files.exists(folder.resolve(NAME))) return;
        PrivateFiles.createFolder(folder);
        DurableFiles.writeUnsynced(folder.resolve(NAME), StoredJson.text(name));
    }

    /** Lets other machines find this one among the holders of the artifact's files. */
    synchronized void announce() {
        if (served != null || isClosed) return;
        try {
            createFolder();
        } catch (IOException e) {
            log.info("the cached files of {} will not outlast a restart: {}", name.artifact(), e.toString());
        }
        served = library.serve(new FileProvider(small, name.artifact(), scope, /* isAnnounced= */ true).provider());
    }

    void put(ContentId file, ByteBuffer bytes) {
        announce();
        small.put(file, bytes);
    }

    /** Call this before chunks of a body are fetched. A failure only keeps later versions from using them. */
    synchronized void noteBody(ContentId body, Path index) {
        boolean isKnown = bodies.contains(body);
        bodies.addFirst(body);
        if (isKnown) return;
        try {
            createFolder();
            Files.createDirectories(folder.resolve("indexes"));
            Files.deleteIfExists(indexOf(body));
            Placement.linkOrCopy(index, indexOf(body));
            if (bodies.size() > MAX_BODIES) Files.deleteIfExists(indexOf(bodies.removeLast()));
        } catch (IOException e) {
            log.info("cannot keep an index of {}: {}", name.artifact(), e.toString());
        }
    }

    /** A place among the cached chunks of a body that has this range of a file. */
    Optional<FileBytes> findInBodies(ContentId id, ByteSpan range, @Nullable ContentId except) {
        for (ContentId other : otherBodies(except)) {
            ScopedContent body = new ScopedContent(other, scope);
            ChunkSet cached = reader.cached(body);
            if (cached.isEmpty()) continue;
            try (Lingering.Lease<Optional<OpenIndex>> index = indexes.use(other, () -> open(other))) {
                Optional<FileBytes> place = index.value()
                        .flatMap(open -> open.ids().findFirst(id, file -> placeIn(body, cached, file, range)));
                if (place.isPresent()) return place;
            } catch (UncheckedIOException e) {
                log.debug("cannot read an index of {}: {}", name.artifact(), e.toString());
            }
        }
        return Optional.empty();
    }

    private synchronized List<ContentId> otherBodies(@Nullable ContentId except) {
        return bodies.stream().filter(body -> !body.equals(except)).toList();
    }

    private Optional<FileBytes> placeIn(ScopedContent body, ChunkSet cached, TreeEntry.File file, ByteSpan range) {
        if (!range.shifted(file.bodyOffset())
                .chunks(body.layout())
                .mapToObj(ChunkIndex::new)
                .allMatch(cached::contains)) return Optional.empty();
        return Optional.of((into, offset) -> {
            if (!reader.readCached(body, into, file.bodyOffset() + offset)) throw new ChunkWithdrawnException();
        });
    }

    private Optional<OpenIndex> open(ContentId body) {
        try {
            TreeIndex index = TreeIndex.open(indexOf(body));
            return Optional.of(new OpenIndex(index, new FileIds(index)));
        } catch (IOException e) {
            log.info("cannot open an index of {}: {}", name.artifact(), e.toString());
            return Optional.empty();
        }
    }

    private static void close(OpenIndex open) {
        try {
            open.index().close();
        } catch (IOException e) {
            log.debug("cannot close an index: {}", e.toString());
        }
    }

    void closeIdle() {
        indexes.closeIdle();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (served != null) served.close();
        indexes.closeAll();
    }
}
