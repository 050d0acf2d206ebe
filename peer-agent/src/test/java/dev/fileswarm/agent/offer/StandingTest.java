package dev.fileswarm.agent.offer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StandingTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Standing standing = new Standing(new NoSessions(), new AgentLog(_ -> {}), null, null, nanos::get);

    @Test
    void a_tracker_that_hangs_is_not_called_connected_until_its_calls_give_up() {
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(standing.state()).isEqualTo(AgentStatus.SIGNING_IN);
        standing.back();

        nanos.addAndGet(Duration.ofSeconds(15).toNanos());
        assertThat(standing.state()).isEqualTo(AgentStatus.CONNECTED);
        nanos.addAndGet(Duration.ofSeconds(6).toNanos());
        assertThat(standing.state()).isEqualTo("away: the tracker is not answering");

        standing.back();
        assertThat(standing.state()).isEqualTo(AgentStatus.CONNECTED);
    }

    private record NoSessions() implements SessionKeeper {
        @Override
        public Optional<String> credential() {
            return Optional.empty();
        }

        @Override
        public void signedIn(Session session) {}

        @Override
        public void renewed(Lease lease) {}
    }
}
