package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/**
 * Ties an index to its tree id.
 *
 * <p>The id of a version with a body is the hash of its index. The index of a change is derived on this machine, and has no body whose root
 * its header could name. That field has a checksum of the tree id and the entries instead, which shows damage, but not forgery.
 */
public final class IndexSeal {
    private static final int ROOT_OFFSET = IndexHeader.BYTES - Digest.BYTES;

    private IndexSeal() {}

    /** Whether the file is the index of this tree. */
    public static boolean isIndexOf(TreeId tree, Path file) throws IOException {
        if (!tree.isChange()) return TreeIndex.idOf(file).equals(tree);
        try (InputStream in = Files.newInputStream(file)) {
            byte[] header = in.readNBytes(IndexHeader.BYTES);
            return header.length == IndexHeader.BYTES
                    && rootOf(tree, header, in).matches(header, ROOT_OFFSET);
        }
    }

    /** Marks a file that has the entries of a change's version as its index. Does not sync it. */
    public static void seal(TreeId change, Path file) throws IOException {
        Digest root;
        try (InputStream in = Files.newInputStream(file)) {
            root = rootOf(change, in.readNBytes(IndexHeader.BYTES), in);
        }
        try (PositionalFile out = PositionalFile.open(file)) {
            out.write(ROOT_OFFSET, root.toBytes());
        }
    }

    private static Digest rootOf(TreeId change, byte[] header, InputStream entries) throws IOException {
        // The format has one root for an empty body.
        if (ByteBuffer.wrap(header).getLong(ROOT_OFFSET - Long.BYTES) == 0) return MerkleTree.emptyRoot();
        MessageDigest sha256 = Digest.newSha256();
        sha256.update(change.content().root().toBytes());
        sha256.update(header, 0, ROOT_OFFSET);
        entries.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
        return Digest.of(sha256.digest());
    }
}
