package dev.fileswarm.tracker.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;

/** Whose delays count against the time of a body. {@code SlowRequestsTest} has the slow clients on real sockets. */
class BoundedBodyTest {
    private static final Duration TIME = Duration.ofSeconds(30);

    private final AtomicLong nanos = new AtomicLong();

    private static BoundedBody threeBytes(LongSupplier nanoTime) {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setContent(new byte[] {1, 2, 3});
        return BoundedBody.around(request, TIME, new BodyRoom(BoundedBody.MAX_BYTES), nanoTime);
    }

    @Test
    void the_trackers_own_delays_do_not_count() throws IOException {
        try (BoundedBody body = threeBytes(nanos::get)) {
            for (int expected = 1; expected <= 3; expected++) {
                nanos.addAndGet(2 * TIME.toNanos());

                assertThat(body.getInputStream().read()).isEqualTo(expected);
            }
        }
    }

    @Test
    void the_waits_of_all_reads_add_up() throws IOException {
        try (BoundedBody body = threeBytes(() -> nanos.addAndGet(TIME.toNanos() * 2 / 3))) {
            assertThat(body.getInputStream().read()).isEqualTo(1);

            assertThatThrownBy(() -> body.getInputStream().read(new byte[2]))
                    .hasMessage(BoundedBody.tooSlow().getMessage());
        }
    }
}
