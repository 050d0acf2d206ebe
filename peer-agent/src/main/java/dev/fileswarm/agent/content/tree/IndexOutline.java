package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.tree.IndexReader.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the validation of an index finds out for later passes. It is never changed afterwards.
 *
 * @param packEnds the entries after which no pack is open, by number, so that no path is hashed again
 * @param largeFiles null if there are very many
 */
record IndexOutline(
        Checkpoints checkpoints, BitSet packEnds, @Nullable List<TreeEntry.File> largeFiles) {
    static final int MAX_LARGE_FILES = 1_000;

    static IndexOutline validate(PositionalFile file, IndexHeader header) throws IOException {
        Checkpoints checkpoints = new Checkpoints();
        BitSet packEnds = new BitSet();
        IndexReader reader = new IndexReader(file, header, Position.START, TreeIndex.STREAM_BUFFER_BYTES, null);
        List<TreeEntry.File> largeFiles = new ArrayList<>();
        long textBytes = 0;
        long fileBytes = 0;
        while (reader.next()) {
            fileBytes += reader.sizeBytes();
            textBytes += reader.textBytes();
            if (textBytes > TreeLimits.MAX_TOTAL_PATH_BYTES) {
                throw new InvalidIndexException(
                        "its paths have more than " + TreeLimits.MAX_TOTAL_PATH_BYTES + " bytes together");
            }
            checkpoints.offer(reader);
            if (reader.sizeBytes() >= BodyLayout.LARGE_FILE_BYTES && largeFiles.size() <= MAX_LARGE_FILES)
                largeFiles.add(reader.file());
            if (!reader.isPackOpen()) packEnds.set(reader.entriesRead() - 1);
        }
        if (reader.indexOffset() != file.sizeBytes()) throw new InvalidIndexException("bytes follow its last entry");
        requireEqual("number of files", header.fileCount(), reader.filesRead());
        requireEqual("total file size", header.totalFileBytes(), fileBytes);
        requireEqual("body size", header.body().sizeBytes(), reader.bodyEnd());
        return new IndexOutline(
                checkpoints, packEnds, largeFiles.size() > MAX_LARGE_FILES ? null : List.copyOf(largeFiles));
    }

    private static void requireEqual(String field, long inHeader, long inEntries) throws InvalidIndexException {
        if (inHeader != inEntries) {
            throw new InvalidIndexException(
                    "the " + field + " is " + inHeader + " in its header, but " + inEntries + " by its entries");
        }
    }
}
