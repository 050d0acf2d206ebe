package dev.fileswarm.tracker.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

class SweepPaceTest {
    @Test
    void a_sweep_goes_on_until_the_tracker_stops() {
        SweepPace pace;
        try (var tracker = new AnnotationConfigApplicationContext(SweepPace.class)) {
            pace = tracker.getBean(SweepPace.class);
            assertThat(pace.rest()).isTrue();
        }

        assertThat(pace.rest()).isFalse();
    }
}
