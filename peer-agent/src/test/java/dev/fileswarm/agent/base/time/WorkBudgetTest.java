package dev.fileswarm.agent.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkBudgetTest {
    private static final long MILLI = 1_000_000;
    private static final Duration TICK = Duration.ofSeconds(20);

    private long now;
    private final WorkBudget budget = new WorkBudget(() -> now);

    @ParameterizedTest
    @CsvSource({"COPIES, 5, 0.15, 0.26", "COPIES, 329, 0.15, 0.26", "WAITING, 329, 0.4, 0.52"})
    void any_number_of_jobs_takes_the_same_share_of_the_time(
            WorkBudget.Kind kind, int count, double least, double most) {
        List<WorkBudget.Job> jobs = Stream.generate(budget::newJob).limit(count).toList();
        long idle = 0;
        while (now < Duration.ofDays(2).toNanos()) {
            jobs.forEach(job -> job.runIfDue(kind, TICK, () -> now += 15 * MILLI));
            now += TICK.toNanos();
            idle += TICK.toNanos();
        }

        assertThat(100.0 * (now - idle) / now).isBetween(least, most);
    }

    @Test
    void walks_of_a_large_folder_take_a_thousandth_of_the_time() {
        assertThat(secondsAfterWalk(budget.newJob(), 400)).isEqualTo(400);
    }

    @Test
    void a_cheap_job_keeps_its_interval_and_the_costly_ones_divide_the_rest_until_one_is_released() {
        WorkBudget.Job large = budget.newJob();
        WorkBudget.Job huge = budget.newJob();
        secondsAfterWalk(large, 400);
        secondsAfterWalk(huge, 40_000);

        assertThat(secondsAfterWalk(budget.newJob(), 4)).isEqualTo(20);
        assertThat(secondsAfterWalk(large, 400)).isEqualTo(1_000);
        huge.release();
        assertThat(secondsAfterWalk(large, 400)).isEqualTo(500);
    }

    @Test
    void a_probe_that_stays_slow_pauses_for_200_times_its_duration() {
        WorkBudget.Job probes = budget.newJob();
        List<Duration> pauses = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            probes.begin();
            now += 150 * MILLI;
            pauses.add(Duration.ofNanos(probes.end(WorkBudget.Kind.WAITING, TICK.toNanos())));
        }

        assertThat(pauses).containsExactly(TICK, Duration.ofSeconds(30));
    }

    @Test
    void one_stall_does_not_put_a_job_off() {
        WorkBudget.Job job = budget.newJob();
        for (long millis : List.of(60_000L, 1L, 60_000L)) {
            job.runIfDue(WorkBudget.Kind.COPIES, TICK, () -> now += millis * MILLI);
            now += TICK.toNanos();

            assertThat(job.isDue()).isTrue();
        }
    }

    private static long secondsAfterWalk(WorkBudget.Job job, long millis) {
        return Duration.ofNanos(job.pauseAfter(WorkBudget.Kind.WALKS, millis * MILLI, TICK.toNanos()))
                .toSeconds();
    }
}
