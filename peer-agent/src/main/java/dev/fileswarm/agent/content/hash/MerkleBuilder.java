package dev.fileswarm.agent.content.hash;

import dev.fileswarm.protocol.content.Digest;
import org.jspecify.annotations.NullMarked;

/** Computes a Merkle root from leaves that arrive in order, keeping one node per level. Not thread-safe. */
@NullMarked
public final class MerkleBuilder {
    private final Sha256 sha256 = new Sha256();

    /** Node h is the root of a complete subtree of height h wherever bit h of {@link #leafCount} is set. */
    private final byte[] pending = new byte[Long.SIZE * Digest.BYTES];

    private final byte[] carry = new byte[Digest.BYTES];
    private long leafCount;

    /** Appends leaves of 32 bytes each. */
    public void add(byte[] leaves) {
        for (int offset = 0; offset < leaves.length; offset += Digest.BYTES) {
            System.arraycopy(leaves, offset, carry, 0, Digest.BYTES);
            int height = 0;
            for (; hasPending(height); height++) sha256.hashPair(pending, height * Digest.BYTES, carry, carry, 0);
            System.arraycopy(carry, 0, pending, height * Digest.BYTES, Digest.BYTES);
            leafCount++;
        }
    }

    /** Returns the root that a content with these block hashes has in the standard layout, and starts over. */
    public Digest finish() {
        return leafCount == 0 ? MerkleTree.emptyRoot() : finish(MerkleTree.heightFor(leafCount));
    }

    /** Returns the root of a tree of the given height, padded with zero leaves, and starts over. */
    public Digest finish(int treeHeight) {
        if (MerkleTree.heightFor(leafCount) > treeHeight) {
            throw new IllegalArgumentException(leafCount + " leaves do not fit a tree of height " + treeHeight);
        }
        int lowest = Long.numberOfTrailingZeros(leafCount);
        byte[] node = lowest == treeHeight
                ? Digest.of(pending, lowest * Digest.BYTES).toBytes()
                : MerkleTree.zeroRoot(lowest).toBytes();
        for (int height = lowest; height < treeHeight; height++) {
            if (hasPending(height)) {
                sha256.hashPair(pending, height * Digest.BYTES, node, node, 0);
            } else {
                sha256.hashPair(node, 0, MerkleTree.zeroRoot(height).toBytes(), node, 0);
            }
        }
        leafCount = 0;
        return Digest.of(node);
    }

    private boolean hasPending(int height) {
        return ((leafCount >>> height) & 1) == 1;
    }
}
