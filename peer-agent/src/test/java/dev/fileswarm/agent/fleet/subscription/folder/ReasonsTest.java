package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.ErrorCode;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    private static Advice reason(Advice advice) {
        return Reasons.of(ErrorCode.DISK_FAILED.exception("it failed", advice));
    }

    @Test
    void advice_to_repeat_a_command_is_left_out() {
        assertThat(reason(Advice.toRepeat("once more").and("; the data is kept"))
                        .text())
                .isEqualTo("it failed");
    }

    @Test
    void other_advice_is_kept_with_its_commands_whatever_its_words() {
        assertThat(reason(Advice.of("check '/srv/the command': ").command("doctor")))
                .isEqualTo(Advice.of("it failed; check '/srv/the command': ").command("doctor"));
    }
}
