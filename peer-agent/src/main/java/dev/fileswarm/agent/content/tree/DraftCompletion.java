package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.tree.IndexReader.Position;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the index of a scan as a copy of its draft with the hashes filled in. All else stays at its offset, so the draft's validation
 * holds for the index too.
 */
record DraftCompletion(PositionalFile draft, IndexHeader header, IndexOutline outline) {
    void write(Path file, BlockHashFile.Cursor fileRoots, Digest bodyRoot) throws IOException, InterruptedException {
        IndexReader reader =
                new IndexReader(draft, header, Position.START, TreeIndex.STREAM_BUFFER_BYTES, outline.packEnds());
        IndexInput bytes = new IndexInput(draft, IndexHeader.BYTES, TreeIndex.STREAM_BUFFER_BYTES);
        ByteBuffer buffer = ByteBuffer.allocate(TreeIndex.STREAM_BUFFER_BYTES)
                .put(headerWith(bodyRoot).encode());
        List<TreeEntry.File> largeFiles = outline.largeFiles() == null ? null : new ArrayList<>();
        MessageDigest sha256 = Digest.newSha256();
        try (OutputStream out = new DigestOutputStream(Files.newOutputStream(file), sha256)) {
            while (reader.next()) {
                int length = (int) (reader.indexOffset() - bytes.offset());
                if (buffer.remaining() < length) flush(buffer, out);
                bytes.readFully(buffer.array(), buffer.position(), length);
                buffer.position(buffer.position() + length);
                if (!reader.kind().isFile()) continue;
                Digest root = fileRoots.next();
                if (reader.sizeBytes() > 0) root.writeTo(buffer.position(buffer.position() - Digest.BYTES));
                if (largeFiles != null && reader.sizeBytes() >= BodyLayout.LARGE_FILE_BYTES)
                    largeFiles.add(withRoot(reader.file(), root));
            }
            flush(buffer, out);
        }
        RecentOutlines.SHARED.add(
                Digest.of(sha256.digest()),
                new IndexOutline(
                        outline.checkpoints(),
                        outline.packEnds(),
                        largeFiles == null ? null : List.copyOf(largeFiles)));
    }

    private IndexHeader headerWith(Digest bodyRoot) {
        return new IndexHeader(
                header.isSingleFile(),
                header.entryCount(),
                header.fileCount(),
                header.totalFileBytes(),
                new ContentId(bodyRoot, header.body().layout()));
    }

    private static TreeEntry.File withRoot(TreeEntry.File file, Digest root) {
        return new TreeEntry.File(
                file.path(),
                file.isExecutable(),
                new ContentId(root, file.content().layout()),
                file.bodyOffset(),
                file.number());
    }

    private static void flush(ByteBuffer buffer, OutputStream out) throws IOException, InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException("writing an index");
        out.write(buffer.array(), buffer.arrayOffset(), buffer.position());
        buffer.clear();
    }
}
