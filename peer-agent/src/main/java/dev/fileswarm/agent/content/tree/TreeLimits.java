package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.content.TreeId;

/** The limits of the format. An index beyond them is invalid on every machine. */
public final class TreeLimits {
    public static final int MAX_ENTRIES = 5_000_000;

    public static final int MAX_NAME_BYTES = PathRules.MAX_NAME_BYTES;

    public static final int MAX_PATH_BYTES = PathRules.MAX_PATH_BYTES;

    /** Of all paths and link targets together. Prefix compression would otherwise let a small index cost much work. */
    public static final long MAX_TOTAL_PATH_BYTES = 800_000_000;

    /** No index within the other limits is larger. */
    public static final long MAX_INDEX_BYTES = 1L << 30;

    /** How many folders may be nested below a shared one. The format allows more, but a walk takes stack and time for each. */
    public static final int MAX_DEPTH = 256;

    private TreeLimits() {}

    static void requireIndexSize(long sizeBytes) throws InvalidIndexException {
        if (sizeBytes < IndexHeader.BYTES || sizeBytes > MAX_INDEX_BYTES) {
            throw new InvalidIndexException(
                    "it has " + sizeBytes + " bytes, outside " + IndexHeader.BYTES + " to " + MAX_INDEX_BYTES);
        }
    }

    /** Refuses an index by its size alone, so that a receiver need not fetch it first. */
    public static void requireIndexSize(TreeId tree) throws InvalidIndexException {
        if (!tree.isChange()) requireIndexSize(tree.index().sizeBytes());
    }
}
