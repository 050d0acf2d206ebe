package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.HaveMore;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When the writer's thread is woken, and when it is left asleep. */
class LinkWriterTest {
    private static final ContentId CONTENT = ContentId.parse("ab".repeat(32) + "-3000000");

    private final List<Frame> sent = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Outbox outbox = new Outbox();
    private final UploadGate gate = new UploadGate(1, () -> 1, 1, Duration.ZERO, Duration.ZERO, Clock.system());
    private final Uploads uploads = new Uploads((_, _) -> null, _ -> false, gate, null);
    private final LinkWriter writer = new LinkWriter(
            new Recording(),
            lock,
            outbox,
            uploads,
            new LinkSlot(gate, Clock.system()),
            _ -> Access.PUBLIC,
            null,
            job -> {},
            Clock.system());
    private final Thread thread = Thread.ofVirtual().start(new FutureTask<Void>(() -> {
        writer.writeAll(() -> null);
        return null;
    }));

    @AfterEach
    void end() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }

    @Test
    void it_sleeps_on_where_there_is_nothing_to_send() {
        assertThat(isWokenBy(() -> {})).isFalse();
    }

    @Test
    void news_that_has_to_wait_wakes_it_once_and_its_end_at_once() {
        Duration pause = Duration.ofHours(1);
        tellFirst(pause);

        assertThat(isWokenBy(() -> holds(1, pause))).isTrue();
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);

        assertThat(isWokenBy(() -> holds(2, pause))).isFalse();
        assertThat(isWokenBy(outbox::close)).isTrue();
    }

    @Test
    void news_that_had_to_wait_is_sent_without_another_waking() {
        Duration pause = Duration.ofMillis(200);
        tellFirst(pause);

        assertThat(isWokenBy(() -> holds(1, pause))).isTrue();

        await().until(() -> sent.contains(new HaveMore(CONTENT, List.of(new ChunkIndex(1)))));
    }

    @Test
    void a_request_that_is_withdrawn_before_it_wakes_keeps_no_slot() {
        ServeJob job = new ServeJob.OfBlocks(new Request(1, CONTENT, new BlockRun(new ChunkIndex(0), 0, 1)));

        assertThat(isWokenBy(() -> {
                    assertThat(writer.mayServe(job)).isTrue();
                    outbox.addJob(job);
                    writer.wake();
                    outbox.dropJob(job.request());
                }))
                .isTrue();

        await().until(gate::tryEnter);
    }

    private void tellFirst(Duration pause) {
        assertThat(isWokenBy(() -> holds(0, pause))).isTrue();
        await().until(() -> sent.size() == 1);
    }

    private void holds(int chunk, Duration pause) {
        outbox.news().addHeldMore(CONTENT, List.of(new ChunkIndex(chunk)), pause.toNanos());
    }

    /** A thread that is signalled queues for the lock at once. */
    private boolean isWokenBy(Runnable change) {
        await().until(() -> LockSupport.getBlocker(thread) instanceof Condition);
        lock.lock();
        try {
            change.run();
            writer.wake();
            return lock.hasQueuedThread(thread);
        } finally {
            lock.unlock();
        }
    }

    private final class Recording implements FrameChannel {
        @Override
        public void send(Frame frame) {
            sent.add(frame);
        }

        @Override
        public PeerAddress remoteAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Frame receive() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int frameBytes() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void flush() {}

        @Override
        public void finish() {}

        @Override
        public void close() {}
    }
}
