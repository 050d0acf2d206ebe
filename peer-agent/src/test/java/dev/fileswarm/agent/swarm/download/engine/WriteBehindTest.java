package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.HandSetClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class WriteBehindTest {
    private static final int FRAME_BYTES = 256 * 1024;
    private static final int WORKERS = 4;

    private final HandSetClock clock = new HandSetClock();
    private final Semaphore spareBytes = new Semaphore(2 * FRAME_BYTES);
    private final Semaphore spareWorkers = new Semaphore(WORKERS - 1);
    private final WriteBehind behind = new WriteBehind("test-blocks", clock, spareBytes, 1, spareWorkers);

    @Test
    void who_had_nothing_to_do_works_itself_and_hands_over_what_follows_at_once() {
        List<Thread> workers = Collections.synchronizedList(new ArrayList<>());
        clock.advance(Duration.ofNanos(WriteBehind.LEISURE_NANOS));

        behind.put(ByteBuffer.allocate(4), (_, _) -> {
            assertThat(behind.isBusy()).isTrue();
            workers.add(Thread.currentThread());
        });
        behind.put(ByteBuffer.allocate(4), (_, _) -> workers.add(Thread.currentThread()));
        behind.drain();

        assertThat(workers).hasSize(2).startsWith(Thread.currentThread()).doesNotHaveDuplicates();
    }

    @Test
    void pieces_are_worked_on_in_the_order_in_which_they_came() {
        List<Integer> worked = Collections.synchronizedList(new ArrayList<>());

        for (int number = 0; number < 10_000; number++) {
            behind.put(ByteBuffer.allocate(4).putInt(number).flip(), (data, awaitTurn) -> {
                awaitTurn.run();
                worked.add(data.getInt());
            });
        }
        behind.drain();

        assertThat(worked).hasSize(10_000).isSorted().doesNotHaveDuplicates();
        assertThat(behind.isBusy()).isFalse();
    }

    @Test
    void workers_run_at_the_same_time_and_end_in_order_also_around_one_that_skips_its_turn() {
        CountDownLatch running = new CountDownLatch(WORKERS);
        List<Integer> ended = Collections.synchronizedList(new ArrayList<>());

        for (int number = 0; number < WORKERS; number++) {
            behind.put(ByteBuffer.allocate(4).putInt(0, number), (data, awaitTurn) -> {
                running.countDown();
                if (data.getInt(0) == 1) return;
                if (data.getInt(0) == 0) awaitQuietly(running);
                awaitTurn.run();
                ended.add(data.getInt(0));
            });
        }
        await().until(() -> !behind.isBusy());

        assertThat(ended).containsExactly(0, 2, 3);
    }

    @Test
    void further_workers_are_borrowed_and_take_no_carrier_from_the_links() {
        CountDownLatch disk = new CountDownLatch(1);
        List<Boolean> areVirtual = new CopyOnWriteArrayList<>();

        for (int number = 0; number < 2 * WORKERS; number++) {
            behind.put(ByteBuffer.allocate(4), (_, _) -> {
                if (disk.getCount() > 0) areVirtual.add(Thread.currentThread().isVirtual());
                awaitQuietly(disk);
            });
        }
        await().until(() -> areVirtual.size() >= WORKERS);
        disk.countDown();
        behind.drain();

        assertThat(areVirtual).containsExactlyInAnyOrder(true, false, false, false);
        assertThat(spareWorkers.availablePermits()).isEqualTo(WORKERS - 1);
    }

    @Test
    void the_caller_may_reuse_its_buffer_at_once() {
        CountDownLatch isReused = new CountDownLatch(1);
        List<Byte> seen = Collections.synchronizedList(new ArrayList<>());
        ByteBuffer buffer = ByteBuffer.allocate(FRAME_BYTES).put(0, (byte) 1);

        behind.put(buffer, (data, _) -> {
            awaitQuietly(isReused);
            seen.add(data.get(0));
        });
        buffer.put(0, (byte) 2);
        isReused.countDown();
        behind.drain();

        assertThat(buffer.remaining()).isEqualTo(FRAME_BYTES);
        assertThat(seen).containsExactly((byte) 1);
    }

    @Test
    void a_slow_disk_holds_back_whoever_has_used_its_own_room_and_what_all_have_to_spare() throws InterruptedException {
        WriteBehind other = new WriteBehind("other-blocks", clock, spareBytes, 1, spareWorkers);
        CountDownLatch disk = new CountDownLatch(1);
        AtomicInteger put = new AtomicInteger();

        Thread first = putUntilHeldBack(behind, disk, put);
        assertThat(put).hasValue(4 + 2);
        Thread second = putUntilHeldBack(other, disk, put);
        assertThat(put).hasValue(4 + 2 + 4);

        disk.countDown();
        first.join();
        second.join();
        behind.drain();
        other.drain();
        assertThat(put).hasValue(16);
        assertThat(spareBytes.availablePermits()).isEqualTo(2 * FRAME_BYTES);
    }

    @Test
    void work_counts_while_it_lasts_though_the_reader_is_not_held_back() {
        CountDownLatch disk = new CountDownLatch(1);

        behind.put(ByteBuffer.allocate(FRAME_BYTES), (_, _) -> awaitQuietly(disk));
        clock.advance(Duration.ofSeconds(3));
        assertThat(Duration.ofNanos(behind.workedNanos())).hasSeconds(3);

        disk.countDown();
        behind.drain();
        clock.advance(Duration.ofSeconds(5));
        assertThat(Duration.ofNanos(behind.workedNanos())).hasSeconds(3);
    }

    private Thread putUntilHeldBack(WriteBehind link, CountDownLatch disk, AtomicInteger put) {
        Thread reader = Thread.ofVirtual().start(() -> {
            for (int number = 0; number < 8; number++) {
                link.put(ByteBuffer.allocate(FRAME_BYTES), (_, _) -> awaitQuietly(disk));
                put.incrementAndGet();
            }
        });
        await().until(() -> LockSupport.getBlocker(reader) instanceof Condition);
        return reader;
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
