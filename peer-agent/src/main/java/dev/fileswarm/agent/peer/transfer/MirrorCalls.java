package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.MirrorFrame;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Carries queries to mirrors, and this agent's answers as a mirror, over the pool's links. Thread-safe. */
@NullMarked
public final class MirrorCalls {
    /** How many queries one side of a link may have open. */
    static final int MAX_OPEN = 64;

    /** Answers a query. It runs on a thread of its own, and may wait. */
    @FunctionalInterface
    public interface Handler {
        Handler NO_MIRROR = query -> new MirrorFrame.Answer(query.number(), "", ByteBuffer.allocate(0));

        MirrorFrame.Answer answer(MirrorFrame.Query query);
    }

    private final Map<RemotePeer, Channel> channels = new ConcurrentHashMap<>();
    private volatile Handler handler = Handler.NO_MIRROR;

    public void answerWith(Handler newHandler) {
        handler = newHandler;
    }

    /**
     * Sends a query to a peer of this pool. Waits while too many are open.
     *
     * @param silence the call fails once no answer to any query has come over the link for this long
     */
    public Call call(RemotePeer peer, String text, Duration silence) throws IOException, InterruptedException {
        Channel channel = channels.get(peer);
        if (channel == null) throw linkEnded();
        MirrorFrame.Query query = new MirrorFrame.Query(channel.numbers.incrementAndGet(), text);
        Call call = new Call(channel, silence);
        while (!channel.ownSlots.tryAcquire(call.remainingNanos(), TimeUnit.NANOSECONDS)) call.requireTimeLeft();
        channel.open.put(query.number(), call);
        if (channels.containsKey(peer)) channel.connection.sendMirror(query);
        else channel.failAll();
        return call;
    }

    void opened(PeerConnection connection) {
        channels.put(connection, new Channel(connection));
    }

    /** Called by the link's reader. */
    void received(PeerConnection connection, MirrorFrame frame) {
        Channel channel = channels.get(connection);
        if (channel == null) return;
        switch (frame) {
            case MirrorFrame.Query query -> channel.serve(query, handler);
            case MirrorFrame.Answer answer -> channel.complete(answer);
        }
    }

    void ended(PeerConnection connection) {
        Channel channel = channels.remove(connection);
        if (channel != null) channel.failAll();
    }

    private static IOException linkEnded() {
        return new IOException("the link has ended");
    }

    /** A query whose answer is on its way. */
    public static final class Call {
        private final CompletableFuture<MirrorFrame.Answer> answer = new CompletableFuture<>();
        private final long startNanos = System.nanoTime();
        private final Channel channel;
        private final Duration silence;

        private Call(Channel channel, Duration silence) {
            this.channel = channel;
            this.silence = silence;
        }

        /** Fails if the link ends, or with a {@link SocketTimeoutException} if it stays silent. */
        public MirrorFrame.Answer await() throws IOException, InterruptedException {
            while (true) {
                try {
                    return answer.get(remainingNanos(), TimeUnit.NANOSECONDS);
                } catch (ExecutionException e) {
                    throw linkEnded();
                } catch (TimeoutException e) {
                    requireTimeLeft();
                }
            }
        }

        private long remainingNanos() {
            long now = System.nanoTime();
            return silence.toNanos() - Math.min(now - startNanos, now - channel.answeredNanos);
        }

        private void requireTimeLeft() throws SocketTimeoutException {
            if (remainingNanos() <= 0) throw new SocketTimeoutException("no answer for " + silence.toSeconds() + " s");
        }
    }

    /** The open queries of one link, in both directions. */
    private static final class Channel {
        final PeerConnection connection;
        final Map<Integer, Call> open = new ConcurrentHashMap<>();
        final AtomicInteger numbers = new AtomicInteger();
        final Semaphore ownSlots = new Semaphore(MAX_OPEN, /* fair= */ true);
        final Semaphore theirSlots = new Semaphore(MAX_OPEN);
        volatile long answeredNanos = System.nanoTime();

        Channel(PeerConnection connection) {
            this.connection = connection;
        }

        void serve(MirrorFrame.Query query, Handler handler) {
            if (!theirSlots.tryAcquire()) {
                connection.close(CloseReason.FLOODING, "MIRROR_QUERY: more than " + MAX_OPEN + " are open");
                return;
            }
            Thread.ofVirtual().name("fileswarm-mirror-query").start(() -> {
                MirrorFrame.Answer answer = handler.answer(query);
                theirSlots.release();
                connection.sendMirror(answer);
            });
        }

        void complete(MirrorFrame.Answer answer) {
            take(answer.number()).ifPresent(call -> {
                answeredNanos = System.nanoTime();
                ByteBuffer copy = ByteBuffer.allocate(answer.data().remaining())
                        .put(answer.data())
                        .flip();
                call.answer.complete(new MirrorFrame.Answer(answer.number(), answer.text(), copy));
            });
        }

        void failAll() {
            open.keySet()
                    .forEach(number -> take(number).ifPresent(call -> call.answer.completeExceptionally(linkEnded())));
        }

        private Optional<Call> take(int number) {
            Call call = open.remove(number);
            if (call != null) ownSlots.release();
            return Optional.ofNullable(call);
        }
    }
}
