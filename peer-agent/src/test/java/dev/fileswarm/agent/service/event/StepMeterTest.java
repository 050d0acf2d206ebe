package dev.fileswarm.agent.service.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StepMeterTest {
    private final AtomicLong nanos = new AtomicLong();
    private final StepMeter meter = new StepMeter(nanos::get);

    @Test
    void the_time_left_follows_the_recent_rate() {
        assertThat(after(0, "copying", 1_000).secondsLeft()).isEmpty();
        assertThat(after(5, "copying", 6_000).secondsLeft()).hasValue(4);
        assertThat(after(5, "copying", 6_500).secondsLeft()).hasValue(35);
    }

    @Test
    void a_new_step_or_pass_does_not_inherit_the_rate() {
        after(0, "copying", 0);
        assertThat(after(2, "checking", 5_000).bytesPerSecond()).isZero();
        assertThat(after(2, "checking", 100).bytesPerSecond()).isZero();
        assertThat(after(2, "checking", 300).bytesPerSecond()).isEqualTo(100);
    }

    private StepProgress after(long seconds, String name, long bytes) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        return meter.update(name, bytes, 10_000);
    }
}
