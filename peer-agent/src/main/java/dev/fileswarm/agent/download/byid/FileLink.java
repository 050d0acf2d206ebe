package dev.fileswarm.agent.download.byid;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.peer.transfer.Carried;
import dev.fileswarm.agent.peer.transfer.Follower;
import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.download.engine.PeerProgress;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Asks one peer for the files of one artifact. Each request is answered by a stream that its caller reads. Thread-safe. */
final class FileLink implements Follower {
    /** A link whose peer answers pings, but no request, is given up after this time. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(60);

    /** More than any answer with the bytes of small files. A longer one makes the link wait for its reader. */
    private static final int MAX_QUEUED_BYTES = 32 << 20;

    /** The peer has not answered, or not to the end. */
    static final class Unanswered extends Exception {
        private static final long serialVersionUID = 1;

        /** Null unless the peer is only busy. */
        private final @Nullable Duration retryAfter;

        Unanswered(String why, @Nullable Duration retryAfter) {
            super(why, null, false, false);
            this.retryAfter = retryAfter;
        }

        Optional<Duration> retryAfter() {
            return Optional.ofNullable(retryAfter);
        }
    }

    private final RemotePeer peer;
    private final Scope scope;
    private final Runnable onEnd;
    private final AtomicLong goodBytes = new AtomicLong();
    private final AtomicLong savedBytes = new AtomicLong();

    @GuardedBy("this")
    private final Map<Integer, Answer> open = new HashMap<>();

    private volatile long heardNanos;
    private volatile boolean hasEnded;
    private volatile Carried carried = Carried.NOTHING;

    FileLink(RemotePeer peer, Scope scope, Runnable onEnd) {
        this.peer = peer;
        this.scope = scope;
        this.onEnd = onEnd;
    }

    RemotePeer peer() {
        return peer;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    synchronized Answer ask(FilesRequest.Kind kind, List<ContentId> files) throws Unanswered {
        int request = hasEnded ? 0 : peer.requestFiles(this, kind, files);
        if (request == 0) throw new Unanswered("the connection has ended", null);
        if (open.isEmpty()) heardNanos = System.nanoTime();
        Answer answer = new Answer(request);
        open.put(request, answer);
        return answer;
    }

    void countGood(long bytes) {
        goodBytes.addAndGet(bytes);
    }

    DownloadSummary summary() {
        Carried now = hasEnded ? carried : peer.carried(this);
        return new DownloadSummary(
                DownloadSummary.NOTHING.end(),
                goodBytes.get(),
                0,
                Duration.ZERO,
                List.of(new PeerProgress(peer.name(), goodBytes.get(), 0, !hasEnded)),
                now,
                Math.max(0, now.bytes() - savedBytes.get()));
    }

    void end(Follow.Wish why) {
        gone(CloseReason.DONE, "the download has ended");
        peer.unfollow(this, why);
    }

    /** The answer to one request. One thread reads it, and closing it withdraws the request. */
    final class Answer implements AutoCloseable {
        private final int request;

        /** Has buffers, and then an {@link Unanswered}, or this object itself if the answer is complete. */
        private final BlockingQueue<Object> queue = new LinkedBlockingQueue<>();

        private final Semaphore room = new Semaphore(MAX_QUEUED_BYTES);
        private ByteBuffer current = ByteBuffer.allocate(0);

        private Answer(int request) {
            this.request = request;
        }

        boolean readFlag() throws Unanswered, InterruptedException {
            return read(1).get() != 0;
        }

        /** Returns at least one of the next bytes, and at most this many. */
        ByteBuffer read(long maxBytes) throws Unanswered, InterruptedException {
            if (!hasMore()) throw new Unanswered("its answer is too short", null);
            int length = (int) Math.min(maxBytes, current.remaining());
            ByteBuffer part = current.slice(current.position(), length);
            current.position(current.position() + length);
            return part;
        }

        boolean hasMore() throws Unanswered, InterruptedException {
            while (!current.hasRemaining()) {
                switch (queue.poll(MAX_SILENCE.toNanos(), TimeUnit.NANOSECONDS)) {
                    case null -> {
                        if (System.nanoTime() - heardNanos >= MAX_SILENCE.toNanos()) end(Follow.Wish.STOPPED);
                    }
                    case ByteBuffer next -> {
                        room.release(next.remaining());
                        current = next;
                    }
                    case Unanswered failure -> throw failure;
                    default -> {
                        queue.add(this);
                        return false;
                    }
                }
            }
            return true;
        }

        @Override
        public void close() {
            if (take(request) != null) peer.cancel(request);
            room.release(MAX_QUEUED_BYTES);
        }
    }

    private synchronized @Nullable Answer take(int request) {
        return open.remove(request);
    }

    @Override
    public void blocks(int request, BlockRun blocks, ByteBuffer data, boolean last) {
        heardNanos = System.nanoTime();
        Answer answer;
        synchronized (this) {
            answer = last ? open.remove(request) : open.get(request);
        }
        if (answer == null) return;
        answer.room.acquireUninterruptibly(data.remaining());
        answer.queue.add(
                ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip());
        if (last) answer.queue.add(answer);
    }

    @Override
    public void busy(int request, int retryAfterMillis) {
        fail(request, new Unanswered("it is busy", Duration.ofMillis(retryAfterMillis)));
    }

    @Override
    public void refused(int request, RefuseReason reason, String why) {
        fail(request, new Unanswered("it has refused the request", null));
    }

    private void fail(int request, Unanswered failure) {
        heardNanos = System.nanoTime();
        Answer answer = take(request);
        if (answer != null) answer.queue.add(failure);
    }

    @Override
    public void gone(CloseReason reason, String why) {
        synchronized (this) {
            if (hasEnded) return;
            carried = peer.carried(this);
            hasEnded = true;
            open.values().forEach(answer -> answer.queue.add(new Unanswered(why, null)));
            open.clear();
        }
        onEnd.run();
    }

    @Override
    public Scope scope() {
        return scope;
    }

    @Override
    public void compressed(int bytes) {
        savedBytes.addAndGet(bytes);
    }

    // The artifact's id has neither chunks nor hashes.

    @Override
    public void holds(ChunkSet chunks) {}

    @Override
    public void holdsMore(List<ChunkIndex> chunks) {}

    @Override
    public void suggests(List<ChunkIndex> chunks) {}

    @Override
    public void hashes(int request, int first, byte[] hashes) {}
}
