package dev.fileswarm.agent.fleet.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HealthRulesTest {
    private final HandSetClock clock = new HandSetClock();
    private final HealthRules rules = new HealthRules(Health.starting(2), Duration.ofSeconds(60), clock);

    @Test
    void only_three_failures_in_a_row_make_a_server_unhealthy() {
        rules.passed();
        fail(2);
        rules.passed();
        fail(2);
        assertThat(rules.health()).isEqualTo(Health.healthy(2));

        fail(1);
        assertThat(rules.health().reason()).contains("3 times in a row", "HTTP 503", "loading shard 1");
        assertThat(rules.isAnswering()).isFalse();

        rules.passed();
        assertThat(rules.health()).isEqualTo(Health.healthy(2));
    }

    @Test
    void a_start_has_its_whole_timeout_and_may_still_succeed_after_it() {
        clock.advance(Duration.ofSeconds(59));
        fail(10);
        assertThat(rules.health()).isEqualTo(Health.starting(2));

        clock.advance(Duration.ofSeconds(1));
        fail(1);
        assertThat(rules.health().reason()).contains("did not pass within 60 s");
        assertThat(rules.isOverdue()).isTrue();

        rules.passed();
        assertThat(rules.health()).isEqualTo(Health.healthy(2));
    }

    @Test
    void a_mistyped_check_fails_at_once() {
        rules.failed(Failure.ofExit(127, "crul: not found"), () -> "");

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
        assertThat(rules.exitsInARow()).isEqualTo(2);

        answerFor(600);
        crash();
        answerFor(10);
        assertThat(rules.health()).isEqualTo(Health.healthy(2));
        assertThat(rules.exitsInARow()).isOne();
    }

    private void fail(int times) {
        for (int count = 0; count < times; count++)
            rules.failed(Failure.of("got HTTP 503", ""), () -> "loading shard 1");
    }

    private void answerFor(int seconds) {
        rules.passed();
        clock.advance(Duration.ofSeconds(seconds));
        rules.passed();
    }

    private void crash() {
        rules.exited(Failure.ofExit(1, ""));
        rules.started();
    }
}
