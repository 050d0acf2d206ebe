package dev.fileswarm.agent.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.machine.Machine;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MemberListingTest {
    @Test
    void a_report_says_live_only_if_the_server_answers() {
        assertThat(describe(State.LIVE, Health.healthy(2))).isEqualTo("anna/model live, runs v2");
        assertThat(describe(State.LIVE, Health.starting(2))).isEqualTo("anna/model starting on v2");
        assertThat(describe(State.LIVE, Health.unhealthy(2, "crash"))).isEqualTo("anna/model unhealthy on v2: crash");
        assertThat(describe(State.STAGED, Health.unhealthy(2, "crash")))
                .isEqualTo("anna/model staged, runs v2; unhealthy on v2: crash");
    }

    private static String describe(State state, Health health) {
        return MemberListing.describe(new Machine.Report("anna/model", state, 2L, null, Instant.EPOCH, health));
    }
}
