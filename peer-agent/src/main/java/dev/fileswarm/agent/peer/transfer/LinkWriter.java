package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.transport.Lane;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Takes work from a connection's outbox and sends it, on one thread, until the outbox is closed. */
final class LinkWriter {
    private final FrameChannel link;
    private final ReentrantLock lock; // the connection's
    private final Condition hasWork;
    private final Outbox outbox; // guarded by lock
    private final Uploads uploads;
    private final LinkSlot slot;
    private final Function<ContentId, Access> peerAccess;
    private final BlockEncoder encoder;
    private final Consumer<ServeJob> onServed; // called with the lock held
    private final Clock clock;

    private ByteBuffer uploadBuffer; // guarded by lock; null while this writer is not in the slot
    private boolean awaitsNews; // guarded by lock; whether the writer wakes by itself when news is due
    private boolean hasEnded; // guarded by lock

    /** When the step that runs began; 0 while the writer waits for work. */
    private volatile long busySinceNanos;

    private volatile boolean isBusy;

    LinkWriter(
            FrameChannel link,
            ReentrantLock lock,
            Outbox outbox,
            Uploads uploads,
            LinkSlot slot,
            Function<ContentId, Access> peerAccess,
            LinkCompression compression,
            Consumer<ServeJob> onServed,
            Clock clock) {
        this.link = link;
        this.lock = lock;
        this.hasWork = lock.newCondition();
        this.outbox = outbox;
        this.uploads = uploads;
        this.slot = slot;
        this.peerAccess = peerAccess;
        this.encoder = new BlockEncoder(uploads, compression);
        this.onServed = onServed;
        this.clock = clock;
    }

    /**
     * There may be work. The lock is held. Most calls bring none, as when blocks came or news has to wait for its time, and waking a
     * thread costs far more than looking.
     */
    void wake() {
        if (outbox.hasWork(clock.nanos()) || outbox.news().isPressing() && !awaitsNews) hasWork.signal();
    }

    /** Whether this link may be served with one more job: it has an upload slot now. The lock is held. */
    boolean mayServe(ServeJob job) {
        if (hasEnded) return false; // nobody would give a slot back
        if (job instanceof ServeJob.OfHashes(HashesRequest asked))
            return uploads.gate().mayTell(asked);
        if (uploadBuffer != null) return slot.mayGoOn();
        if (slot.enter()) uploadBuffer = uploads.gate().takeBuffer();
        return uploadBuffer != null;
    }

    Frame busy(ServeJob job) {
        return uploads.busy(job);
    }

    boolean isStalled(long nowNanos, Duration limit) {
        return isBusy && nowNanos - busySinceNanos >= limit.toNanos();
    }

    /** @param peer who is at the other end, once that is known */
    void writeAll(Supplier<PeerName> peer) throws IOException, InterruptedException {
        try {
            Outbox.Work work;
            do {
                work = awaitWork();
                write(work, peer);
            } while (!(work instanceof Outbox.Work.Finish));
        } finally {
            isBusy = false;
            end();
        }
    }

    /** What was written goes out before any wait. */
    private Outbox.Work awaitWork() throws IOException, InterruptedException {
        Outbox.Work work;
        while ((work = next()) == null) {
            link.flush();
            isBusy = false;
            await();
        }
        return work;
    }

    private void write(Outbox.Work work, Supplier<PeerName> peer) throws IOException, InterruptedException {
        busySinceNanos = clock.nanos();
        isBusy = true;
        switch (work) {
            case Outbox.Work.Frames(var frames) -> {
                for (Frame frame : frames) link.send(frame);
            }
            case Outbox.Work.TellHeld(var content) -> link.send(uploads.held(content, peerAccess.apply(content)));
            case Outbox.Work.Serve(ServeJob job) -> serve(peer.get(), job);
            case Outbox.Work.Finish _ -> link.finish();
        }
    }

    private void serve(PeerName peer, ServeJob job) throws IOException, InterruptedException {
        Uploads.Answer answer =
                uploads.answer(peer, peerAccess.apply(job.content()), job, uploadBuffer, link.frameBytes());
        lock.lock();
        try {
            if (!outbox.isWanted(job)) return; // withdrawn while it was read
            if (answer.isLast()) {
                outbox.finished(job);
                onServed.accept(job);
            }
        } finally {
            lock.unlock();
        }
        if (answer.frame() instanceof Blocks blocks) send(peer, job, blocks);
        else link.send(answer.frame());
    }

    private void send(PeerName peer, ServeJob job, Blocks blocks) throws IOException, InterruptedException {
        int bytes = blocks.data().remaining();
        uploads.sending(peer, job.content(), bytes, link instanceof Lane lane ? lane : null);
        BlockEncoder.Encoded encoded =
                encoder.encode(job, blocks, peerAccess.apply(job.content()).scope());
        link.send(encoded.frame());
        uploads.gate().sent(encoded.dataBytes());
        LinkCompression.countSent(encoded.dataBytes());
    }

    private Outbox.Work next() {
        lock.lock();
        try {
            return outbox.next(clock.nanos());
        } finally {
            lock.unlock();
        }
    }

    private void await() throws InterruptedException {
        lock.lock();
        try {
            while (!outbox.hasWork(clock.nanos())) {
                leaveSlotLocked(); // each time: the request that woke it may have been withdrawn since
                awaitsNews = outbox.news().isPressing();
                if (awaitsNews) hasWork.awaitNanos(outbox.news().nanosToDue(clock.nanos()));
                else hasWork.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private void end() {
        lock.lock();
        try {
            hasEnded = true;
            leaveSlotLocked();
        } finally {
            lock.unlock();
        }
    }

    private void leaveSlotLocked() {
        if (uploadBuffer == null) return;
        slot.leave();
        uploads.gate().returnBuffer(uploadBuffer);
        uploadBuffer = null;
    }
}
