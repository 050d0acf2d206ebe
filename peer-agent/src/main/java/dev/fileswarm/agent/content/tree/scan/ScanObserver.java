package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Sees the bytes of the large files while a scan reads them, so that it needs no pass of its own. */
public interface ScanObserver {
    ScanObserver NONE = new ScanObserver() {};

    /**
     * The files are listed. Both arguments are valid until the scan ends.
     *
     * @param draft the index, without its hashes
     */
    default void begin(TreeIndex draft, BlockReader body) throws IOException, InterruptedException {}

    /** Whether {@link #begin} has found that next to no block is as in the former version. A cut list would then save nothing. */
    default boolean expectsDenseChange() {
        return false;
    }

    /** Is called on several threads, in any order, but not for holes or for files that the scan need not read. */
    default void read(TreeEntry.File file, long offset, ByteBuffer bytes) {}
}
