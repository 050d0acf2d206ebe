package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.content.PathRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cursor that decodes entries and checks each against its predecessor. That is enough to check the whole structure, because
 * index order is depth-first. An entry becomes an object only on request. Not thread-safe.
 */
final class IndexReader {
    private static final ContentId EMPTY = new ContentId(MerkleTree.emptyRoot(), ChunkLayout.standard(0));

    /** Includes what a caller does with an entry, such as a search. */
    private static final int STEPS_PER_ENTRY = 128;

    private final Pacer pacer = new Pacer();
    private final IndexHeader header;
    private final IndexInput in;
    private final BodyLayout layout;
    private final @Nullable BitSet packEnds;
    private final byte[] path;
    private final byte[] root = new byte[Digest.BYTES];
    private byte[] target = {};
    private int pathLength;
    private EntryKind kind;
    private long sizeBytes;
    private long bodyOffset;
    private int entriesRead;
    private int filesRead;

    /** The state of a reader between two entries, from which another reader can continue. */
    static final class Position {
        static final Position START = new Position(
                IndexHeader.BYTES, new byte[0], EntryKind.FOLDER, 0, 0, new BodyLayout(0, /* isPackOpen= */ false));

        private final long indexOffset;
        private final byte[] lastPath;
        private final EntryKind lastKind;
        private final int entriesRead;
        private final int filesRead;
        private final long bodyEnd;
        private final boolean isPackOpen;

        private Position(
                long indexOffset,
                byte[] lastPath,
                EntryKind lastKind,
                int entriesRead,
                int filesRead,
                BodyLayout layout) {
            this.indexOffset = indexOffset;
            this.lastPath = lastPath;
            this.lastKind = lastKind;
            this.entriesRead = entriesRead;
            this.filesRead = filesRead;
            this.bodyEnd = layout.endOffset();
            this.isPackOpen = layout.isPackOpen();
        }

        /** Whether every entry before this position sorts before the path. */
        boolean isBefore(byte[] path) {
            return TreePaths.compare(lastPath, lastPath.length, path) < 0;
        }

        /** Whether every file before this position ends at or before the body offset. */
        boolean isBefore(long bodyOffset) {
            return bodyEnd <= bodyOffset;
        }

        int pathBytes() {
            return lastPath.length;
        }
    }

    /** @param packEnds the entries after which no pack is open, by number; null for the first pass, which validates the paths */
    IndexReader(PositionalFile file, IndexHeader header, Position start, int bufferBytes, @Nullable BitSet packEnds) {
        this.packEnds = packEnds;
        this.header = header;
        this.in = new IndexInput(file, start.indexOffset, bufferBytes);
        this.layout = new BodyLayout(start.bodyEnd, start.isPackOpen);
        this.path = Arrays.copyOf(start.lastPath, TreeLimits.MAX_PATH_BYTES);
        this.pathLength = start.lastPath.length;
        this.kind = start.lastKind;
        this.entriesRead = start.entriesRead;
        this.filesRead = start.filesRead;
    }

    /** Moves to the next entry; false after the last one. */
    boolean next() throws IOException {
        if (entriesRead == header.entryCount()) return false;
        pacer.advance(STEPS_PER_ENTRY + pathLength);
        EntryKind nextKind = EntryKind.decode(in.readByte());
        readPath();
        kind = nextKind;
        sizeBytes = 0;
        if (kind.isFile()) readFile();
        if (kind == EntryKind.LINK) readTarget();
        entriesRead++;
        return true;
    }

    TreeEntry entry() {
        return switch (kind) {
            case FOLDER -> new TreeEntry.Folder(pathText());
            case FILE, EXECUTABLE_FILE -> file();
            case LINK -> new TreeEntry.Link(pathText(), new String(target, StandardCharsets.UTF_8));
        };
    }

    /** The current entry, which must be a file. */
    TreeEntry.File file() {
        ContentId content = sizeBytes == 0 ? EMPTY : new ContentId(Digest.of(root), ChunkLayout.standard(sizeBytes));
        return new TreeEntry.File(pathText(), kind == EntryKind.EXECUTABLE_FILE, content, bodyOffset, filesRead - 1);
    }

    /** The bytes that the current entry has in the body; 0 for a folder or a link. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** The body offset after the last file read. */
    long bodyEnd() {
        return layout.endOffset();
    }

    EntryKind kind() {
        return kind;
    }

    boolean isPackOpen() {
        return layout.isPackOpen();
    }

    boolean startsSegment() {
        return sizeBytes > 0 && layout.startedSegment();
    }

    /** The length of the current path, and of the target if it is a link's. */
    int textBytes() {
        return pathLength + (kind == EntryKind.LINK ? target.length : 0);
    }

    int comparePathTo(byte[] other) {
        return TreePaths.compare(path, pathLength, other);
    }

    int comparePathTo(IndexReader other) {
        if (Arrays.equals(path, 0, pathLength, other.path, 0, other.pathLength)) return 0;
        return comparePathTo(Arrays.copyOf(other.path, other.pathLength));
    }

    /** Whether the current entries are {@linkplain EntryPair#isUnchanged equal} apart from their paths. */
    boolean hasContentOf(IndexReader other) {
        return kind == other.kind
                && sizeBytes == other.sizeBytes
                && (sizeBytes == 0 || Arrays.equals(root, other.root))
                && (kind != EntryKind.LINK || Arrays.equals(target, other.target));
    }

    int entriesRead() {
        return entriesRead;
    }

    int filesRead() {
        return filesRead;
    }

    long indexOffset() {
        return in.offset();
    }

    Position position() {
        return new Position(in.offset(), Arrays.copyOf(path, pathLength), kind, entriesRead, filesRead, layout);
    }

    private void readPath() throws IOException {
        long sharedBytes = in.readVarint();
        long suffixBytes = in.readVarint();
        if (sharedBytes > pathLength) {
            throw new InvalidIndexException("a path shares more bytes than the path before it has");
        }
        if (sharedBytes + suffixBytes > TreeLimits.MAX_PATH_BYTES) {
            throw new InvalidIndexException("a path is longer than " + TreeLimits.MAX_PATH_BYTES + " bytes");
        }
        int shared = (int) sharedBytes;
        boolean extendsPrevious = shared == pathLength;
        int previousRank = extendsPrevious ? Integer.MIN_VALUE : rankAt(shared);
        in.readFully(path, shared, (int) suffixBytes);
        pathLength = shared + (int) suffixBytes;
        if (packEnds == null) validatePath(shared, extendsPrevious, previousRank);
    }

    private void validatePath(int shared, boolean extendsPrevious, int previousRank) throws InvalidIndexException {
        int suffixBytes = pathLength - shared;

        Optional<String> problem = TreePaths.pathProblem(path, pathLength);
        if (problem.isPresent()) throw invalid(problem.get());
        if (suffixBytes == 0 && extendsPrevious) throw invalid("occurs twice");
        if (suffixBytes == 0 || rankAt(shared) < previousRank) throw invalid("is out of order");
        if (rankAt(shared) == previousRank) throw invalid("does not share all it can with the path before it");
        requireParent(shared, extendsPrevious);
    }

    /** The parent is known if the previous path lies below it too, or is the parent itself. */
    private void requireParent(int shared, boolean extendsPrevious) throws InvalidIndexException {
        int lastSlash = pathLength - 1;
        while (lastSlash >= shared && path[lastSlash] != '/') lastSlash--;
        if (lastSlash < shared) return;
        if (lastSlash > shared || !extendsPrevious) throw invalid("has no parent folder in the index");
        if (kind != EntryKind.FOLDER) throw invalid("lies below a " + (kind.isFile() ? "file" : "link"));
    }

    private void readFile() throws IOException {
        sizeBytes = in.readVarint();
        bodyOffset = packEnds == null
                ? layout.place(path, pathLength, sizeBytes)
                : layout.place(sizeBytes, packEnds.get(entriesRead));
        if (layout.endOffset() > header.body().sizeBytes()) throw invalid("reaches beyond the end of the body");
        if (sizeBytes > 0) in.readFully(root, 0, Digest.BYTES);
        filesRead++;
    }

    private void readTarget() throws IOException {
        long length = in.readVarint();
        if (length < 1 || length > TreeLimits.MAX_PATH_BYTES) {
            throw invalid("has a target of " + length + " bytes, outside 1 to " + TreeLimits.MAX_PATH_BYTES);
        }
        target = new byte[(int) length];
        in.readFully(target, 0, target.length);
        Optional<String> problem = TreePaths.textProblem(target, target.length);
        if (problem.isPresent()) throw invalid("has a target that " + problem.get());
    }

    private int rankAt(int at) {
        return PathRules.rank(Byte.toUnsignedInt(path[at]));
    }

    private String pathText() {
        return new String(path, 0, pathLength, StandardCharsets.UTF_8);
    }

    private InvalidIndexException invalid(String predicate) {
        return new InvalidIndexException("the path " + TreePaths.quote(pathText()) + " " + predicate);
    }
}
