package dev.fileswarm.tracker.peer.account;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DialSlotsTest {
    private static final PeerName ANN = new PeerName("ann");

    private final DialSlots slots = new DialSlots(10, Duration.ofSeconds(4));

    @Test
    void a_peer_has_two_checks_at_a_time_and_leaves_the_rest_to_others() {
        DialSlots.Check first = slots.take(ANN, 1);
        slots.take(ANN, 1);

        assertThatThrownBy(() -> slots.take(new PeerName("ANN"), 1)).hasMessageContaining("your earlier addresses");
        slots.take(new PeerName("ben"), 8);
        first.close();
        slots.take(ANN, 1);
    }

    @Test
    void the_total_is_bounded() {
        slots.take(ANN, 8);

        assertThatThrownBy(() -> slots.take(new PeerName("ben"), 3)).hasMessageContaining("too many hosts");
    }
}
