package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sharing.download.reader.ContentReader;
import dev.fileswarm.agent.sharing.history.PinnedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of a version's body from the swarm, or file by file from what history has pinned.
 *
 * @param index that of the whole tree
 */
record TreeBody(
        ScopedContent content,
        TreeIndex index,
        ContentReader reader,
        @Nullable PinnedFiles pinned) {
    /** Bounds the files that are listed at once. */
    private static final long WINDOW_BYTES = 4 << 20;

    void copy(List<ByteSpan> spans, ContentReader.Sink sink) throws AgentException, IOException, InterruptedException {
        if (pinned == null) {
            reader.copy(content, spans, sink);
            return;
        }
        for (ByteSpan span : spans) {
            for (long at = span.start(); at < span.end(); ) {
                List<TreeEntry.File> files = index.filesIn(at, Math.min(WINDOW_BYTES, span.end() - at));
                if (files.isEmpty()) at = pad(at, span.end(), sink);
                for (TreeEntry.File file : files) {
                    long start = pad(at, file.bodyOffset(), sink);
                    at = Math.min(file.bodyEnd(), span.end());
                    copyPart(pinned, file, new ByteSpan(start, at), sink);
                }
            }
        }
    }

    private static long pad(long from, long to, ContentReader.Sink sink) throws IOException {
        if (from < to) sink.write(ByteBuffer.allocate(Math.toIntExact(to - from)));
        return Math.max(from, to);
    }

    private void copyPart(PinnedFiles files, TreeEntry.File file, ByteSpan part, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        FileBytes bytes = files.locate(file).orElse(null);
        if (bytes == null) {
            reader.copy(content, List.of(part), sink);
            return;
        }
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(FileBytes.BUFFER_BYTES, part.end() - part.start()));
        for (long at = part.start(); at < part.end(); at += buffer.capacity()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), part.end() - at));
            bytes.read(buffer, at - file.bodyOffset());
            sink.write(buffer.flip());
        }
    }
}
