package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PageSessionsTest {
    private final HandSetClock clock = new HandSetClock();
    private final PageSessions sessions = new PageSessions(clock);

    @Test
    void a_link_opens_one_session_that_stays() {
        String token = sessions.open(sessions.link(), "").orElseThrow();
        clock.advance(Duration.ofDays(30));

        assertThat(sessions.isOpen(token)).isTrue();
        assertThat(sessions.isOpen("other")).isFalse();
    }

    @Test
    void whoever_comes_second_with_a_link_gets_nothing_and_ends_what_the_first_had() {
        String code = sessions.link();
        String others = sessions.open(sessions.link(), "").orElseThrow();
        String first = sessions.open(code, "").orElseThrow();

        assertThat(sessions.open(code, "")).isEmpty();
        assertThat(sessions.isOpen(first)).isFalse();
        assertThat(sessions.open(code, "")).isEmpty();
        assertThat(sessions.isOpen(others)).isTrue();
    }

    @Test
    void a_link_may_be_opened_again_by_who_has_opened_it() {
        String code = sessions.link();
        String token = sessions.open(code, "").orElseThrow();

        assertThat(sessions.open(code, token)).contains(token);
        assertThat(sessions.isOpen(token)).isTrue();
    }

    @Test
    void a_link_is_good_for_ten_minutes() {
        String code = sessions.link();
        clock.advance(Duration.ofMinutes(10).plusSeconds(1));

        assertThat(sessions.open(code, "")).isEmpty();
        assertThat(sessions.open("", "")).isEmpty();
    }

    @Test
    void a_page_is_in_use_while_it_looks_at_the_agent() {
        String code = sessions.link();
        assertThat(sessions.areInUse()).isFalse();
        String token = sessions.open(code, "").orElseThrow();
        clock.advance(Duration.ofMinutes(1));
        sessions.isOpen(token);
        clock.advance(Duration.ofMinutes(1));
        assertThat(sessions.areInUse()).isTrue();

        clock.advance(Duration.ofMinutes(1));
        assertThat(sessions.areInUse()).isFalse();
    }
}
