package dev.fileswarm.agent.download.ondemand;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Copies ranges that span several files of a change. It fetches the small files in batches, a few MiB ahead. Not thread-safe. */
final class FileReader {
    private static final long MAX_AHEAD_BYTES = 4 << 20;

    /** Passes a range of a large file to the sink. */
    interface LargeFiles {
        void copy(TreeEntry.File file, ByteSpan range) throws AgentException, IOException, InterruptedException;
    }

    /** A range of the body. Its file is null for padding. */
    private record Piece(TreeEntry.@Nullable File file, long start, long end) {}

    private final FilesOfVersion files;
    private final TreeIndex index;
    private final ContentReader.Fallback extra;
    private final LargeFiles large;

    FileReader(FilesOfVersion files, TreeIndex index, ContentReader.Fallback extra, LargeFiles large) {
        this.files = files;
        this.index = index;
        this.extra = extra;
        this.large = large;
    }

    void copy(List<ByteSpan> spans, ContentReader.Sink sink) throws AgentException, IOException, InterruptedException {
        List<Piece> ahead = new ArrayList<>();
        long aheadBytes = 0;
        for (ByteSpan span : spans) {
            for (long position = span.start();
                    position < span.end();
                    position = ahead.getLast().end()) {
                if (aheadBytes >= MAX_AHEAD_BYTES) {
                    emit(ahead, sink);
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
        emit(ahead, sink);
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

    private void emit(List<Piece> pieces, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        Map<ContentId, ByteBuffer> small = new ConcurrentHashMap<>();
        Set<ContentId> missing = new LinkedHashSet<>();
        for (Piece piece : pieces) {
            TreeEntry.File file = piece.file();
            if (file == null || file.isLarge() || small.containsKey(file.content())) continue;
            ByteBuffer bytes = ByteBuffer.allocate((int) file.sizeBytes());
            if (files.readHere(file, bytes, 0) || extra.read(bytes.slice(), file.bodyOffset()))
                small.put(file.content(), bytes);
            else missing.add(file.content());
        }
        files.fetchSmall(missing, small::put);
        for (Piece piece : pieces) {
            TreeEntry.File file = piece.file();
            ByteSpan range = new ByteSpan(piece.start(), piece.end()).shifted(file == null ? 0 : -file.bodyOffset());
            if (file == null) sink.write(ByteBuffer.allocate((int) range.lengthBytes()));
            else if (file.isLarge()) large.copy(file, range);
            else
                sink.write(Objects.requireNonNull(small.get(file.content()))
                        .slice((int) range.start(), (int) range.lengthBytes()));
        }
    }
}
