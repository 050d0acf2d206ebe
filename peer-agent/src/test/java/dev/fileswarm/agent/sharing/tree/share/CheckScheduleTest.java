package dev.fileswarm.agent.sharing.tree.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckScheduleTest {

    @ParameterizedTest
    @ValueSource(ints = {5, 329})
    void any_number_of_copies_takes_the_same_share_of_a_day(int copies) {
        long day = TimeUnit.DAYS.toNanos(1);
        long cost = TimeUnit.MILLISECONDS.toNanos(15);
        CheckSchedule schedule = new CheckSchedule(0);
        long spent = 0;
        for (long now = 0; now < day; now += TimeUnit.SECONDS.toNanos(20)) {
            if (!schedule.isDue(now, copies, true)) continue;
            schedule.checked(now, now + cost);
            spent += copies * cost;
        }

        assertThat(100.0 * spent / day).isBetween(0.15, 0.26);
    }
}
