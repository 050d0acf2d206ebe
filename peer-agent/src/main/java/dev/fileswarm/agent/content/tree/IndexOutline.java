package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.tree.IndexReader.Position;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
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

    /** A push or an update opens the former and the next index several times each, and a push has a draft too. */
    private static final int MAX_RECENT = 3;

    /** By the SHA-256 of the index, which is much cheaper than a validation. Guarded by itself. */
    private static final SequencedMap<Digest, IndexOutline> RECENT = new LinkedHashMap<>();

    /** Validates an index, unless the same bytes have recently been found valid. */
    static IndexOutline of(PositionalFile file, IndexHeader header) throws IOException {
        Digest key = hash(file);
        IndexOutline outline;
        synchronized (RECENT) {
            outline = RECENT.get(key);
        }
        if (outline == null) outline = validate(file, header);
        synchronized (RECENT) {
            RECENT.putLast(key, outline);
            if (RECENT.size() > MAX_RECENT) RECENT.pollFirstEntry();
        }
        return outline;
    }

    private static Digest hash(PositionalFile file) throws IOException {
        MessageDigest sha256 = Digest.newSha256();
        byte[] buffer = new byte[TreeIndex.STREAM_BUFFER_BYTES];
        long sizeBytes = file.sizeBytes();
        for (long offset = 0; offset < sizeBytes; offset += buffer.length)
            sha256.update(buffer, 0, file.read(offset, buffer));
        return Digest.of(sha256.digest());
    }

    private static IndexOutline validate(PositionalFile file, IndexHeader header) throws IOException {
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
