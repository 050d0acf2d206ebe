package dev.fileswarm.agent.fleet.serving.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HealthRulesTest {
    private final HandSetClock clock = new HandSetClock();
    private HealthRules rules = HealthRules.initial(Health.starting(2), clock.nanos());

    @Test
    void only_three_failures_in_a_row_make_a_server_unhealthy() {
        rules = rules.passed(clock.nanos());
        fail(2);
        rules = rules.passed(clock.nanos());
        fail(2);
        assertThat(rules.health()).isEqualTo(Health.healthy(2));

        fail(1);
        assertThat(rules.health().reason()).contains("3 times in a row", "HTTP 503", "loading shard 1");
        assertThat(rules.isAnswering()).isFalse();

        rules = rules.passed(clock.nanos());
        assertThat(rules.health()).isEqualTo(Health.healthy(2));
    }

    @Test
    void a_start_has_its_whole_timeout_and_may_still_succeed_after_it() {
        clock.advance(Duration.ofSeconds(59));
        fail(10);
        assertThat(rules.health()).isEqualTo(new Health(Health.Status.STARTING, 2, "the check got HTTP 503"));

        clock.advance(Duration.ofSeconds(1));
        fail(1);
        assertThat(rules.health().reason()).contains("did not pass within 60 s");
        assertThat(rules.run().isOverdue()).isTrue();

        rules = rules.passed(clock.nanos());
        assertThat(rules.health()).isEqualTo(Health.healthy(2));
    }

    @Test
    void three_failures_reject_a_server_once_it_has_loaded() {
        fail(20);
        rules = rules.loaded();
        fail(2);
        assertThat(rules.health().status()).isEqualTo(Health.Status.STARTING);

        fail(Failure.ofExit(1, "the capital is 42"), "");

        assertThat(rules.health())
                .isEqualTo(Health.unhealthy(
                        2, "the check failed 3 times in a row; it exited with status 1: the capital is 42"));
    }

    @Test
    void a_starting_server_shows_another_kind_of_failure_at_once_and_other_output_now_and_then() {
        fail(Failure.ofExit(7, "refused"), "");
        for (int count = 1; count < 10; count++) {
            fail(Failure.ofExit(1, "answer " + count), "");
            assertThat(rules.health().reason()).endsWith("answer 1");
        }

        fail(Failure.ofExit(1, "answer 10"), "");

        assertThat(rules.health().reason()).endsWith("answer 10");
    }

    @Test
    void a_mistyped_check_fails_at_once() {
        fail(Failure.ofExit(127, "crul: not found"), "");

        assertThat(rules.health().reason()).contains("check the spelling", "crul");
    }

    @Test
    void a_crash_loop_stays_unhealthy_until_the_server_outlasts_it() {
        answerFor(30);
        crash();
        answerFor(9);
        assertThat(rules.health().reason()).contains("exited with status 1");
        assertThat(rules.isAnswering()).isTrue();
        answerFor(21);
        assertThat(rules.health()).isEqualTo(Health.healthy(2));

        crash();
        answerFor(39);
        assertThat(rules.health().status()).isEqualTo(Health.Status.UNHEALTHY);
        assertThat(rules.exits()).isEqualTo(2);

        answerFor(600);
        crash();
        answerFor(10);
        assertThat(rules.health()).isEqualTo(Health.healthy(2));
        assertThat(rules.exits()).isOne();
    }

    private void fail(int times) {
        for (int count = 0; count < times; count++) fail(Failure.of("got HTTP 503", ""), "loading shard 1");
    }

    private void fail(Failure failure, String serverOutput) {
        rules = rules.failed(
                new ServerEvent.Checked(CheckKind.HEALTH, failure, serverOutput, Duration.ZERO),
                Duration.ofSeconds(60),
                clock.nanos());
    }

    private void answerFor(int seconds) {
        rules = rules.passed(clock.nanos());
        clock.advance(Duration.ofSeconds(seconds));
        rules = rules.passed(clock.nanos());
    }

    private void crash() {
        rules = rules.exited(Failure.ofExit(1, ""), clock.nanos()).started(clock.nanos());
    }
}
