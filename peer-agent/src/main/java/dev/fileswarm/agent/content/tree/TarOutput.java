package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.hash.StreamHasher;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Turns the {@linkplain PathFilter#spansOf selected ranges} of a body into a POSIX (pax) tar stream of the selected entries. A file whose id is wrong
 * fails before its last byte is passed on, so a reader sees a truncated archive. Of a view of one file, it passes on just the bytes.
 *
 * <p>Only {@link #finish} ends the archive and flushes it. The destination is never closed. Not thread-safe.
 */
public final class TarOutput extends OutputStream {
    private static final int BUFFER_BYTES = 128 * 1024;
    private static final int FILE_MODE = Integer.parseInt("644", 8);
    private static final int EXECUTABLE_MODE = Integer.parseInt("755", 8);
    private static final int LINK_MODE = Integer.parseInt("777", 8);

    private final Iterator<ByteSpan> spans;
    private final String topFolder;
    private final Iterator<TreeEntry> entries;
    private final ToIntFunction<TreeEntry> modeLimits;
    private final OutputStream buffered;
    private final TarArchiveOutputStream tar;
    private final boolean isBare;
    private final StreamHasher hasher = new StreamHasher();

    /** A tree has no times, so its entries get the present, as files that are fetched into a folder do. */
    private final FileTime time = FileTime.from(Instant.now().truncatedTo(ChronoUnit.SECONDS));

    /** The file whose header has been written and whose bytes are due; null after the last one. */
    private TreeEntry.@Nullable File current;

    /** The body offset of the next byte. */
    private long position;

    private long spanEnd;
    private final AtomicLong writtenFiles = new AtomicLong();

    /** Starts an archive that has the tree in a folder of the given name. */
    public TarOutput(TreeIndex index, PathFilter filter, String topFolder, OutputStream destination)
            throws IOException {
        this(index, filter, topFolder, _ -> Modes.ALL, destination);
    }

    /** The same, with the most permissions that each entry may have. The top folder has the empty path. */
    public TarOutput(
            TreeIndex index,
            PathFilter filter,
            String topFolder,
            ToIntFunction<TreeEntry> modeLimits,
            OutputStream destination)
            throws IOException {
        this.modeLimits = modeLimits;
        this.spans = filter.spansOf(index).iterator();
        this.topFolder = topFolder;
        this.entries = filter.entriesOf(index).iterator();
        this.buffered = new BufferedOutputStream(destination, BUFFER_BYTES);
        this.isBare = index.isSingleFile() && !index.rootPath().isEmpty();
        this.tar = new TarArchiveOutputStream(
                isBare ? OutputStream.nullOutputStream() : buffered, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        tar.putArchiveEntry(
                header("", TarConstants.LF_DIR, EXECUTABLE_MODE & modeLimits.applyAsInt(new TreeEntry.Folder(""))));
        advanceToNextFile();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        for (int done = 0; done < length; ) {
            int count = consume(bytes, offset + done, length - done);
            done += count;
            position += count;
        }
    }

    /**
     * Writes the end-of-archive marker and flushes.
     *
     * @throws EOFException if bytes of a selected file are missing
     */
    public void finish() throws IOException {
        if (current != null)
            throw new EOFException("the body ended before the end of " + TreePaths.quote(current.path()));
        tar.finish();
        buffered.flush();
    }

    /** Lets a caller that has whole files instead of ranges leave out the padding before the next one. */
    public void skipToFile() {
        if (current == null) return;
        position = current.bodyOffset();
        spanEnd = current.bodyEnd();
    }

    /** Any thread may call this. */
    public long writtenFiles() {
        return writtenFiles.get();
    }

    /** Passes on bytes of the current file, or drops padding. Returns how many it took. */
    private int consume(byte[] bytes, int offset, int length) throws IOException {
        TreeEntry.File file = current;
        if (file == null) throw new IOException("more bytes were written than the selected files have");
        if (position == spanEnd) {
            ByteSpan next = spans.next();
            position = next.start();
            spanEnd = next.end();
        }
        if (position < file.bodyOffset()) return (int) Math.min(length, file.bodyOffset() - position);
        int count = (int) Math.min(length, file.bodyEnd() - position);
        boolean endsFile = position + count == file.bodyEnd();
        hasher.update(bytes, offset, count);
        if (endsFile && !hasher.finish().equals(file.content())) {
            throw InvalidIndexException.wrongFileId(file);
        }
        tar.write(bytes, offset, count);
        if (isBare) buffered.write(bytes, offset, count);
        if (endsFile) advanceToNextFile();
        return count;
    }

    /** Closes the open entry, and writes entries up to the header of the next file that has bytes. */
    private void advanceToNextFile() throws IOException {
        if (current != null) writtenFiles.incrementAndGet();
        current = null;
        tar.closeArchiveEntry();
        while (entries.hasNext()) {
            TreeEntry entry = entries.next();
            tar.putArchiveEntry(header(entry));
            if (entry instanceof TreeEntry.File file && file.sizeBytes() > 0) {
                current = file;
                return;
            }
            if (entry instanceof TreeEntry.File) writtenFiles.incrementAndGet();
            tar.closeArchiveEntry();
        }
    }

    private TarArchiveEntry header(TreeEntry entry) {
        return switch (entry) {
            case TreeEntry.Folder folder ->
                header(folder.path() + "/", TarConstants.LF_DIR, EXECUTABLE_MODE & modeLimits.applyAsInt(folder));
            case TreeEntry.File file -> {
                int mode = (file.isExecutable() ? EXECUTABLE_MODE : FILE_MODE) & modeLimits.applyAsInt(file);
                TarArchiveEntry header = header(file.path(), TarConstants.LF_NORMAL, mode);
                header.setSize(file.sizeBytes());
                yield header;
            }
            case TreeEntry.Link link -> {
                TarArchiveEntry header = header(link.path(), TarConstants.LF_SYMLINK, LINK_MODE);
                header.setLinkName(link.target());
                yield header;
            }
        };
    }

    private TarArchiveEntry header(String path, byte type, int mode) {
        TarArchiveEntry header = new TarArchiveEntry(topFolder + "/" + path, type);
        header.setMode(mode);
        header.setLastModifiedTime(time);
        return header;
    }
}
