package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The permits that all uploads share. A link that is served has a slot, and a buffer for each writer; each read has a permit, given in
 * the order of asking, which is what makes links take turns. Thread-safe.
 */
final class UploadGate {
    private final Semaphore reads;
    /** Apart, for one link at a time: so short a question has up to 128 MiB read and hashed, which no upload slot bounds. */
    private final Semaphore hashing = new Semaphore(1, true);

    private final long readPatienceNanos;
    private final ArrayDeque<ByteBuffer> spareBuffers = new ArrayDeque<>(); // guarded by this
    private final UploadSlots slots; // guarded by this
    private final HashPace hashPace; // guarded by this
    private final BusyPause busyPause; // guarded by this
    private final Clock clock;

    UploadGate(int maxSlots, IntSupplier links, int maxReads, Duration readPatience, Duration busyRetry, Clock clock) {
        this.clock = clock;
        this.hashPace = new HashPace(clock.nanos());
        this.busyPause = new BusyPause(busyRetry, clock.nanos());
        this.slots = new UploadSlots(maxSlots, links, busyPause, clock.nanos());
        this.reads = new Semaphore(maxReads, true);
        this.readPatienceNanos = readPatience.toNanos();
    }

    /** Takes a slot, unless all are taken. */
    synchronized boolean tryEnter() {
        return slots.enter(clock.nanos());
    }

    synchronized ByteBuffer takeBuffer() {
        return spareBuffers.isEmpty() ? ByteBuffer.allocateDirect(Blocks.MAX_DATA_BYTES) : spareBuffers.pop();
    }

    /** Gives a slot back. */
    synchronized void leave() {
        slots.leave();
    }

    synchronized void returnBuffer(ByteBuffer buffer) {
        spareBuffers.push(buffer);
    }

    /** Whether who has had a slot since then may ask for more. */
    synchronized boolean mayGoOn(long sinceNanos) {
        return slots.mayGoOn(sinceNanos, clock.nanos());
    }

    /** Whether hashes may be told now. */
    synchronized boolean mayTell(HashesRequest asked) {
        return hashPace.mayTell(asked, clock.nanos());
    }

    /** After which time whoever is refused now may ask again. */
    synchronized int busyMillis(ServeJob refused) {
        return busyPause.millis(refused);
    }

    synchronized void sent(long bytes) {
        slots.sent(bytes, clock.nanos());
        hashPace.sent(bytes);
    }

    /** Waits for a permit to read for this job. @return false if it does not come in time */
    boolean beginRead(ServeJob job) throws InterruptedException {
        return permits(job).tryAcquire(readPatienceNanos, TimeUnit.NANOSECONDS);
    }

    void endRead(ServeJob job) {
        permits(job).release();
    }

    private Semaphore permits(ServeJob job) {
        boolean hashesBlocks =
                job instanceof ServeJob.OfHashes(HashesRequest asked) && asked.level() == HashesRequest.Level.BLOCKS;
        return hashesBlocks ? hashing : reads;
    }

    /** How many wait for a permit. */
    int waiting() {
        return reads.getQueueLength() + hashing.getQueueLength();
    }
}
