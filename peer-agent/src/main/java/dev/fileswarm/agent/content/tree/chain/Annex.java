package dev.fileswarm.agent.content.tree.chain;

import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a checkpoint has beside its index.
 *
 * @param versions the newest versions of the chain up to the checkpoint's own, oldest first
 * @param modifiedNanos the time of each file, in index order; empty if none is known
 */
@SuppressWarnings("ArrayRecordComponent") // half a million times would take six times the memory as objects
public record Annex(List<Mark> versions, long[] modifiedNanos) {
    public static final Annex NONE = new Annex(List.of(), new long[0]);

    private static final int MAX_VERSIONS = 100_000;
    private static final byte[] MAGIC = "FSANNEX\1".getBytes(StandardCharsets.US_ASCII);
    private static final int MARK_BYTES = 2 * Long.BYTES;

    /** No annex is larger. */
    public static final long MAX_BYTES =
            MAGIC.length + Integer.BYTES + MAX_VERSIONS * MARK_BYTES + (long) TreeLimits.MAX_ENTRIES * Long.BYTES;

    /** A version, by its number and the first eight bytes of its tree id's root. */
    public record Mark(long number, long idPrefix) {
        public static Mark of(ChainPosition.Parent version) {
            return new Mark(
                    version.number(),
                    ByteBuffer.wrap(version.tree().content().root().toBytes()).getLong());
        }
    }

    public Annex {
        versions = List.copyOf(versions.subList(Math.max(0, versions.size() - MAX_VERSIONS), versions.size()));
    }

    /** Reads an untrusted annex of at most {@link #MAX_BYTES}. */
    public static Annex read(Path file) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
        int headerBytes = MAGIC.length + Integer.BYTES;
        if (in.limit() < headerBytes || !in.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC)))
            throw new InvalidIndexException("its checkpoint has no annex of format 1");
        int count = in.position(MAGIC.length).getInt();
        if (count < 0
                || count > MAX_VERSIONS
                || count * MARK_BYTES > in.remaining()
                || in.remaining() % Long.BYTES != 0)
            throw new InvalidIndexException("the annex of its checkpoint has a wrong length");
        List<Mark> versions = new ArrayList<>();
        while (versions.size() < count) versions.add(new Mark(in.getLong(), in.getLong()));
        long[] times = new long[in.remaining() / Long.BYTES];
        in.asLongBuffer().get(times);
        return new Annex(versions, times);
    }

    public void write(Path file) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(
                MAGIC.length + Integer.BYTES + versions.size() * MARK_BYTES + modifiedNanos.length * Long.BYTES);
        out.put(MAGIC).putInt(versions.size());
        versions.forEach(mark -> out.putLong(mark.number()).putLong(mark.idPrefix()));
        out.asLongBuffer().put(modifiedNanos);
        Files.write(file, out.array());
    }

    /** Converts an entry of the checkpoint's index. */
    public PathEntry entryOf(TreeEntry entry) {
        return switch (entry) {
            case TreeEntry.Folder _ -> PathEntry.FOLDER;
            case TreeEntry.Link link -> new PathEntry.Link(link.target());
            case TreeEntry.File file ->
                new PathEntry.File(
                        file.content(),
                        file.isExecutable(),
                        file.number() < modifiedNanos.length ? modifiedNanos[file.number()] : PathEntry.File.NO_TIME);
        };
    }
}
