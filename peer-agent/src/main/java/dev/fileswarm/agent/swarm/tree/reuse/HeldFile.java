package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Reads the file at an offset in the body of a held tree. Its path is looked up for each read, since millions may be found. */
record HeldFile(HeldTree tree, long bodyOffset) implements BlockReader {
    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
        TreeEntry.File file = tree.index().filesIn(bodyOffset, 1).getFirst();
        Path path = tree.findUnchanged(file).orElseThrow(() -> new IOException(file.path() + " has changed"));
        new LocalFile(path).read(into, offset);
    }
}
