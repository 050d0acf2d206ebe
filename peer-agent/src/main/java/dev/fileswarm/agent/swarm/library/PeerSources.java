package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.ContentSources;
import dev.fileswarm.agent.peer.transfer.FilesById;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What other machines may read here: the library's contents, and the files of its artifacts by id. Thread-safe. */
public final class PeerSources implements ContentSources {
    private final Library library;
    private final FileHashes hashes;

    /** The artifacts whose small files are hashed before they are sent, since a peer has complained. */
    private final Set<ContentId> doubted = ConcurrentHashMap.newKeySet();

    public PeerSources(Library library, FileHashes hashes) {
        this.library = library;
        this.hashes = hashes;
    }

    @Override
    public @Nullable ContentSource find(ContentId content, Scope scope) {
        return library.findForPeer(content, scope).orElse(null);
    }

    @Override
    public Optional<FilesById> filesOf(ContentId artifact, Scope scope, @Nullable PeerKey reader) {
        List<FileSource> sources = new ArrayList<>(library.filesForPeer(artifact, scope));
        if (reader != null)
            sources.addAll(sources.stream()
                    .flatMap(source -> source.formerFor(reader).stream())
                    .toList());
        return sources.isEmpty() ? Optional.empty() : Optional.of(new OfArtifact(artifact, sources));
    }

    private final class OfArtifact implements FilesById {
        private final ContentId artifact;
        private final List<FileSource> sources;

        OfArtifact(ContentId artifact, List<FileSource> sources) {
            this.artifact = artifact;
            this.sources = sources;
        }

        @Override
        public Optional<FilesById.File> find(ContentId file) {
            if (hashes.isDamaged(file)) return Optional.empty();
            for (FileSource source : sources) {
                FileBytes bytes = source.find(file).orElse(null);
                if (bytes != null && isTrusted(file, bytes)) return Optional.of(new WholeFile(file, bytes, hashes));
            }
            return Optional.empty();
        }

        @Override
        public Optional<Path> history() throws IOException {
            for (FileSource source : sources) {
                if (source instanceof FileSource.Former former) return former.records();
            }
            return Optional.empty();
        }

        private boolean isTrusted(ContentId file, FileBytes bytes) {
            try {
                return !doubted.contains(artifact) || file.sizeBytes() > FilesRequest.MAX_FILE_BYTES || bytes.has(file);
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public void doubted() {
            doubted.add(artifact);
        }
    }

    private record WholeFile(ContentId content, FileBytes bytes, FileHashes hashes) implements FilesById.File {
        @Override
        public void read(ByteBuffer into, long offset) throws IOException {
            try {
                bytes.read(into, offset);
            } catch (IOException changed) {
                throw (IOException) new ChunkWithdrawnException().initCause(changed);
            }
        }

        @Override
        public void read(BlockRun run, ByteBuffer into) throws IOException {
            read(into, content.layout().offsetOf(run));
        }

        @Override
        public ChunkSet held() {
            return ChunkSet.all(content.chunkCount());
        }

        @Override
        public byte[] chunkHashes(int first, int count) throws IOException {
            return hashes.manifest(content, bytes).slice(first, count);
        }

        @Override
        public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
            return BlockHasher.hashesOf(bytes::read, content.layout(), new BlockRun(chunk, first, count));
        }

        @Override
        public Path cutList() throws IOException {
            return hashes.cutList(content, bytes);
        }

        @Override
        public void doubted() {
            Thread.ofVirtual().name("doubt a file").start(() -> hashes.doubt(content, bytes));
        }
    }
}
