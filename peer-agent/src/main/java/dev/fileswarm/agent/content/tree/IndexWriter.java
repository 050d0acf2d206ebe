package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Streams an index to a file. The caller adds the entries in index order ({@link TreePaths#compare}); {@link TreeIndex#open}
 * checks the result. Not thread-safe.
 */
public final class IndexWriter implements Closeable {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** A path, a target, and room for the numbers. */
    private static final int MAX_ENTRY_BYTES = 3 * TreeLimits.MAX_PATH_BYTES;

    private final Path file;
    private final boolean isSingleFile;
    private final OutputStream out;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private final BodyLayout layout = new BodyLayout(0, /* isPackOpen= */ false);
    private byte[] lastPath = {};
    private int entryCount;
    private int fileCount;
    private long totalFileBytes;

    /** Creates or replaces the file. */
    public IndexWriter(Path file, boolean isSingleFile) throws IOException {
        this.file = file;
        this.isSingleFile = isSingleFile;
        this.out = Files.newOutputStream(file);
        buffer.position(IndexHeader.BYTES);
    }

    public void addFolder(String path) throws IOException {
        startEntry(EntryKind.FOLDER, path);
    }

    /** Adds a file by the size and the root of its standard-layout id, and returns its number. */
    public int addFile(String path, boolean isExecutable, long sizeBytes, Digest root) throws IOException {
        startEntry(isExecutable ? EntryKind.EXECUTABLE_FILE : EntryKind.FILE, path);
        writeVarint(sizeBytes);
        if (sizeBytes > 0) root.writeTo(buffer);
        layout.place(lastPath, lastPath.length, sizeBytes);
        totalFileBytes += sizeBytes;
        return fileCount++;
    }

    public void addLink(String path, String target) throws IOException {
        startEntry(EntryKind.LINK, path);
        byte[] bytes = target.getBytes(StandardCharsets.UTF_8);
        writeVarint(bytes.length);
        buffer.put(bytes);
    }

    /** Adds an entry of another tree. */
    public void add(TreeEntry entry) throws IOException {
        switch (entry) {
            case TreeEntry.Folder folder -> addFolder(folder.path());
            case TreeEntry.Link link -> addLink(link.path(), link.target());
            case TreeEntry.File other ->
                addFile(
                        other.path(),
                        other.isExecutable(),
                        other.sizeBytes(),
                        other.content().root());
        }
    }

    /** The size of the body of the files added so far. */
    public long bodySizeBytes() {
        return layout.endOffset();
    }

    /** Writes the header. Without this call the file is not an index. */
    public void finish(Digest bodyRoot) throws IOException {
        flush();
        out.close();
        ContentId body = new ContentId(bodyRoot, ChunkLayout.standard(bodySizeBytes()));
        try (PositionalFile written = PositionalFile.open(file)) {
            written.write(0, new IndexHeader(isSingleFile, entryCount, fileCount, totalFileBytes, body).encode());
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    private void startEntry(EntryKind kind, String path) throws IOException {
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        int mismatch = Arrays.mismatch(lastPath, bytes);
        int shared = mismatch < 0 ? bytes.length : mismatch;
        if (buffer.remaining() < MAX_ENTRY_BYTES) flush();
        buffer.put((byte) kind.code());
        writeVarint(shared);
        writeVarint(bytes.length - shared);
        buffer.put(bytes, shared, bytes.length - shared);
        lastPath = bytes;
        entryCount++;
    }

    private void flush() throws IOException {
        out.write(buffer.array(), 0, buffer.position());
        buffer.clear();
    }

    private void writeVarint(long value) {
        long rest = value;
        for (; rest >= 0x80; rest >>>= 7) buffer.put((byte) (rest | 0x80));
        buffer.put((byte) rest);
    }
}
