package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/** A content whose reads wait until they are let through: a disk that stalls. */
final class HeldUpSource extends MemorySource {
    final Semaphore letThrough = new Semaphore(0);

    /** The threads that began to read, in order. */
    final List<Thread> readers = new CopyOnWriteArrayList<>();

    HeldUpSource(long seed, int sizeBytes) {
        super(seed, sizeBytes);
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        waitForTheDisk();
        super.read(run, into);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) {
        waitForTheDisk();
        return super.blockHashes(chunk, first, count);
    }

    private void waitForTheDisk() {
        readers.add(Thread.currentThread());
        letThrough.acquireUninterruptibly();
    }
}
