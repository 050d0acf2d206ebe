package dev.fileswarm.agent.download.byid;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a version that has no body as if it had one: its index says where each file would lie. A file comes from this machine if it is
 * here. Otherwise a large one goes through the reader's cache, and small ones are fetched into memory, a few MiB ahead. Not thread-safe.
 */
public final class FileReader {
    private static final long MAX_AHEAD_BYTES = 4 << 20;

    /** A range of the body. Its file is null for padding. */
    private record Piece(TreeEntry.@Nullable File file, long start, long end) {
        long fileOffset() {
            return start - Objects.requireNonNull(file).bodyOffset();
        }
    }

    private final Transfers transfers;
    private final FileHashes hashes;
    private final FileOrigin origin;
    private final FetchOptions options;
    private final TreeIndex index;
    private final FileSource local;
    private DownloadSummary fetched = DownloadSummary.NOTHING;

    /** Takes the index of the whole version. */
    public FileReader(
            Transfers transfers, FileHashes hashes, FileOrigin origin, FetchOptions options, TreeIndex index) {
        this.transfers = transfers;
        this.hashes = hashes;
        this.origin = origin;
        this.options = options;
        this.index = index;
        this.local = options.from() == null
                ? transfers.library().filesOf(origin.artifact(), origin.scope())
                : _ -> Optional.empty();
    }

    /** Passes ascending ranges to the sink, as {@link ContentReader#copy} does for a body. */
    public void copy(
            ContentReader reader, List<ByteSpan> spans, ContentReader.Fallback fallback, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        try (FileFetch fetch = new FileFetch(transfers, hashes, origin, options)) {
            List<Piece> ahead = new ArrayList<>();
            long aheadBytes = 0;
            for (ByteSpan span : spans) {
                for (long position = span.start();
                        position < span.end();
                        position = ahead.getLast().end()) {
                    if (aheadBytes >= MAX_AHEAD_BYTES) {
                        emit(ahead, fetch, reader, fallback, sink);
                        ahead.clear();
                        aheadBytes = 0;
                    }
                    for (Piece piece : piecesFrom(position, span.end())) {
                        ahead.add(piece);
                        // A tiny file takes more memory than its size.
                        aheadBytes += ChunkLayout.BLOCK_BYTES / 8
                                + (piece.file() == null ? 0 : piece.file().sizeBytes());
                    }
                }
            }
            emit(ahead, fetch, reader, fallback, sink);
            fetched = fetch.summary().after(fetched);
        }
    }

    /** The small files that have crossed the network. The reader counts the large ones. */
    public DownloadSummary fetched() {
        return fetched;
    }

    /** Returns at least one piece. */
    private List<Piece> piecesFrom(long start, long spanEnd) {
        long end = Math.min(spanEnd, start + 4L * ChunkLayout.BLOCK_BYTES);
        List<Piece> pieces = new ArrayList<>();
        long position = start;
        for (TreeEntry.File file : index.filesIn(start, end - start)) {
            if (position < file.bodyOffset()) pieces.add(new Piece(null, position, file.bodyOffset()));
            pieces.add(new Piece(file, Math.max(position, file.bodyOffset()), Math.min(spanEnd, file.bodyEnd())));
            position = pieces.getLast().end();
        }
        if (position < end) pieces.add(new Piece(null, position, end));
        return pieces;
    }

    private void emit(
            List<Piece> pieces,
            FileFetch fetch,
            ContentReader reader,
            ContentReader.Fallback fallback,
            ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        Map<ContentId, InMemory> small = new HashMap<>();
        for (Piece piece : pieces) {
            TreeEntry.File file = piece.file();
            if (file == null || file.isLarge() || small.containsKey(file.content())) continue;
            InMemory memory = new InMemory(file.content());
            if (readLocally(file, memory.bytes.duplicate(), 0, fallback)) memory.arrived();
            small.put(file.content(), memory);
        }
        fetch.fetch(() ->
                small.values().stream().filter(memory -> !memory.hasArrived).map(WantedFile.class::cast));
        for (Piece piece : pieces) {
            TreeEntry.File file = piece.file();
            long lengthBytes = piece.end() - piece.start();
            if (file == null) sink.write(ByteBuffer.allocate((int) lengthBytes));
            else if (file.isLarge())
                copyLarge(
                        file,
                        new ByteSpan(piece.fileOffset(), piece.fileOffset() + lengthBytes),
                        reader,
                        fallback,
                        sink);
            else
                sink.write(
                        Objects.requireNonNull(small.get(file.content())).bytes.slice((int) piece.fileOffset(), (int)
                                lengthBytes));
        }
    }

    private void copyLarge(
            TreeEntry.File file,
            ByteSpan span,
            ContentReader reader,
            ContentReader.Fallback fallback,
            ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        ScopedContent content = new ScopedContent(file.content(), origin.scope());
        try (Library.Registration _ = transfers.detour(content, origin.detour())) {
            reader.copy(content, List.of(span), (into, offset) -> readLocally(file, into, offset, fallback), sink);
        }
    }

    private boolean readLocally(TreeEntry.File file, ByteBuffer into, long offset, ContentReader.Fallback fallback)
            throws IOException {
        LocalBytes held = _ -> local.find(file.content()).stream();
        return held.read(file, offset, into) || fallback.read(into, file.bodyOffset() + offset);
    }

    private static final class InMemory implements WantedFile {
        private final ContentId id;
        private final ByteBuffer bytes;
        private volatile boolean hasArrived;

        InMemory(ContentId id) {
            this.id = id;
            this.bytes = ByteBuffer.allocate((int) id.sizeBytes());
        }

        @Override
        public ContentId id() {
            return id;
        }

        @Override
        public Writer open() {
            return (part, offset) -> bytes.put((int) offset, part, part.position(), part.remaining());
        }

        @Override
        public void arrived() {
            hasArrived = true;
        }
    }
}
