package dev.fileswarm.agent.sync.remote;

import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Serves the indexes of a sync's earlier versions that have a body, so that a reader can list and compare them. No folder has such a version
 * any more, but history can write its index, and does so when a peer first asks. Only versions that the tracker lists are served. Not thread-safe.
 */
@NullMarked
final class FormerIndexes implements AutoCloseable {
    private final Path folder;
    private final HistoryStore history;
    private final VersionLookup lookup;
    private final Library library;
    private final Map<ScopedContent, Library.Registration> served = new HashMap<>();

    FormerIndexes(Path folder, HistoryStore history, VersionLookup lookup, Library library) {
        this.folder = folder;
        this.history = history;
        this.lookup = lookup;
        this.library = library;
    }

    /** Follows the tracker's list of the versions before a checkpoint, and deletes the indexes that were written. */
    void review(ArtifactVersion newest, long checkpoint) throws AgentException, IOException {
        ArtifactId artifact = newest.artifact();
        // The names in a folder that has become private are not served to everyone again.
        List<ArtifactVersion> known = history.records(artifact).versions().stream()
                .filter(had -> !had.tree().isChange() && had.number() < checkpoint)
                .filter(had -> had.scope().isPrivate() || !newest.scope().isPrivate())
                .toList();
        Set<ScopedContent> wanted = indexesOf(known);
        // Most syncs have only the empty version at which they began, which is worth no request.
        if (known.stream().anyMatch(had -> had.files() > 0))
            wanted.retainAll(indexesOf(lookup.versions(artifact.latest(), Integer.MAX_VALUE)));
        try (Library.Registration _ = library.batch()) {
            for (ScopedContent index : List.copyOf(served.keySet())) {
                if (!wanted.contains(index))
                    Objects.requireNonNull(served.remove(index)).close();
            }
            for (ScopedContent index : wanted)
                served.computeIfAbsent(
                        index,
                        _ -> library.serve(new Provider(
                                new Source(artifact, index.id()), Provider.Reason.METADATA, index.scope(), artifact)));
        }
        synchronized (this) {
            Folders.deleteRecursively(folder);
        }
    }

    private static Set<ScopedContent> indexesOf(List<ArtifactVersion> versions) {
        return versions.stream()
                .filter(version -> !version.tree().isChange())
                .map(version -> new ScopedContent(version.tree().index(), version.scope()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Peers' uploads call this on their own threads. */
    private synchronized void write(ArtifactId artifact, ContentId index, Path file) throws IOException {
        if (Files.exists(file)) return;
        Path draft = Files.createDirectories(folder).resolve("draft");
        Files.deleteIfExists(draft);
        try (Timeline timeline = history.open(artifact)) {
            if (!timeline.writeIndex(new TreeId(index), "", draft))
                throw new IOException("history no longer has the index " + index + " of " + artifact);
        }
        DurableFiles.renameUnsynced(draft, file);
    }

    private final class Source implements ContentSource {
        private final ArtifactId artifact;
        private final MetadataSource written;

        Source(ArtifactId artifact, ContentId index) {
            this.artifact = artifact;
            this.written = new MetadataSource(index, folder.resolve(index.toString()));
        }

        private MetadataSource open() throws IOException {
            write(artifact, content(), written.file());
            return written;
        }

        @Override
        public ContentId content() {
            return written.content();
        }

        @Override
        public ChunkSet held() {
            return written.held();
        }

        @Override
        public void read(BlockRun run, ByteBuffer into) throws IOException {
            open().read(run, into);
        }

        @Override
        public byte[] chunkHashes(int first, int count) throws IOException {
            return open().chunkHashes(first, count);
        }

        @Override
        public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
            return open().blockHashes(chunk, first, count);
        }
    }

    @Override
    public void close() {
        served.values().forEach(Library.Registration::close);
    }
}
