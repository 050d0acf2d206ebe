package dev.fileswarm.agent.cli.warm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import org.junit.jupiter.api.Test;

class HeapRoomTest {
    private final HandSetClock clock = new HandSetClock();
    private final HeapRoom room = new HeapRoom(this::freeBytes, this::collect, clock);
    private long freeBytes;
    private long garbageBytes;
    private int collections;

    @Test
    void a_heap_that_is_full_of_garbage_has_room() {
        garbageBytes = HeapRoom.MIN_FREE_BYTES;
        assertThat(room.isAvailable()).isTrue();

        clock.advance(HeapRoom.COLLECTION_INTERVAL);
        assertThat(room.isAvailable()).isTrue();
        assertThat(collections).isOne();
    }

    @Test
    void a_heap_that_really_is_full_is_collected_only_now_and_then() {
        assertThat(room.isAvailable()).isFalse();
        assertThat(room.isAvailable()).isFalse();
        assertThat(collections).isOne();

        garbageBytes = HeapRoom.MIN_FREE_BYTES;
        clock.advance(HeapRoom.COLLECTION_INTERVAL);
        assertThat(room.isAvailable()).isTrue();
    }

    private long freeBytes() {
        return freeBytes;
    }

    private void collect() {
        collections++;
        freeBytes += garbageBytes;
        garbageBytes = 0;
    }
}
