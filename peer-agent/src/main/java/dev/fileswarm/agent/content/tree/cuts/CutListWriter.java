package dev.fileswarm.agent.content.tree.cuts;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.protocol.content.ContentId;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the {@link CutList} of a tree whose spans are cut in any order. The records of a span wait in a draft file, at a position that
 * follows from the span's place in the body, so memory does not grow with the tree.
 */
public final class CutListWriter implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(CutListWriter.class);

    private final Path list;
    private final Path draftFile;
    private final SteadyFile draft;

    // The earlier list, and the files whose records are next in it.
    private DataInputStream earlierRecords = new DataInputStream(InputStream.nullInputStream());
    private Iterator<TreeEntry.File> earlierFiles = Collections.emptyIterator();

    public CutListWriter(Path list) throws IOException {
        this.list = list;
        this.draftFile = list.resolveSibling(list.getFileName() + ".draft");
        this.draft = SteadyFile.openOrCreate(draftFile);
    }

    /** Names the list from which {@link #tryReuse} copies. A missing or damaged one only costs reading the files. */
    public void buildOn(Path earlierList, TreeIndex earlierIndex) {
        try {
            earlierRecords = CutList.open(earlierList);
            earlierFiles = earlierIndex.largeFiles().iterator();
        } catch (IOException e) {
            log.debug("No cut list to build on: {}", e.toString());
        }
    }

    /** Returns a chunker that records its pieces here. Several chunkers may run at once. */
    public Chunker chunkerOf(TreeEntry.File file, Span span) {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        DataOutput out = new DataOutputStream(records);
        return new Chunker(span, (offset, length, fingerprint) -> {
            CutList.writePiece(out, length, fingerprint);
            if (offset + length == span.end())
                draft.write(ByteBuffer.wrap(records.toByteArray()), positionOf(file, span));
        });
    }

    /** Copies the records of an equal file from the earlier list. Files must be passed in order, by one thread at a time. */
    public boolean tryReuse(TreeEntry.File earlier, TreeEntry.File file) {
        try {
            while (earlierFiles.hasNext()) {
                TreeEntry.File listed = earlierFiles.next();
                boolean isWanted = listed.number() == earlier.number();
                for (Span span : Span.allOf(listed.sizeBytes())) {
                    byte[] records = readRecords(earlierRecords, span);
                    if (isWanted) draft.write(ByteBuffer.wrap(records), positionOf(file, span));
                }
                if (isWanted) return true;
            }
        } catch (IOException e) {
            log.debug("The rest of the earlier cut list is not used: {}", e.toString());
            earlierFiles = Collections.emptyIterator();
        }
        return false;
    }

    /** Writes the list once all spans are recorded, and returns its id. Returns empty if no span was recorded. */
    public Optional<ContentId> finish(TreeIndex index) throws IOException {
        if (Files.size(draftFile) == 0) return Optional.empty();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(draftFile)));
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(list))) {
            out.write(CutList.HEADER);
            long position = 0;
            for (TreeEntry.File file : index.largeFiles()) {
                for (Span span : Span.allOf(file.sizeBytes())) {
                    in.skipNBytes(positionOf(file, span) - position);
                    byte[] records = readRecords(in, span);
                    out.write(records);
                    position = positionOf(file, span) + records.length;
                }
            }
        }
        return Optional.of(new StreamHasher().hash(list));
    }

    private static byte[] readRecords(DataInput in, Span span) throws IOException {
        ByteBuffer records = ByteBuffer.allocate((int) maxRecordBytes(span.lengthBytes()));
        long leftBytes = span.lengthBytes();
        int end = 0;
        for (; leftBytes > 0 && end < records.capacity(); end += CutList.PIECE_BYTES) {
            in.readFully(records.array(), end, CutList.PIECE_BYTES);
            leftBytes -= Short.toUnsignedInt(records.getShort(end)) + 1;
        }
        if (leftBytes != 0) throw new IOException("the cut list does not fit its index");
        return Arrays.copyOf(records.array(), end);
    }

    /** Spans start at block borders, so their records cannot overlap. */
    private static long positionOf(TreeEntry.File file, Span span) {
        return maxRecordBytes(file.bodyOffset() + span.start());
    }

    private static long maxRecordBytes(long dataBytes) {
        return Math.ceilDiv(dataBytes, Chunker.MIN_BYTES) * CutList.PIECE_BYTES;
    }

    @Override
    public void close() throws IOException {
        try (draft) {
            earlierRecords.close();
        } finally {
            Files.deleteIfExists(draftFile);
        }
    }
}
