package dev.fileswarm.agent.bucket.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** {@code Gatherers.mapConcurrent} has none of these properties. */
class ParallelRequestsTest {
    private static final List<Integer> ITEMS = List.of(0, 1, 2, 3);

    private final CountDownLatch others = new CountDownLatch(ITEMS.size() - 1);

    @Test
    void a_slow_request_does_not_hold_up_the_later_ones() throws Exception {
        ParallelRequests.forEach(ITEMS, 2, item -> {
            if (item == 0) awaitOthers();
            else others.countDown();
        });
    }

    @Test
    void a_failure_ends_an_earlier_request() {
        IOException failure = new IOException("refused");

        assertThatThrownBy(() -> ParallelRequests.forEach(ITEMS, 2, item -> {
                    if (item == 0) awaitOthers();
                    else throw failure;
                }))
                .isSameAs(failure);
    }

    @Test
    void an_interrupt_ends_the_requests() {
        Thread caller = Thread.currentThread();

        assertThatThrownBy(() -> ParallelRequests.forEach(ITEMS, 2, item -> {
                    if (item == 1) caller.interrupt();
                    awaitOthers();
                }))
                .isInstanceOf(InterruptedException.class);
    }

    private void awaitOthers() throws InterruptedException {
        assertThat(others.await(30, TimeUnit.SECONDS)).isTrue();
    }
}
