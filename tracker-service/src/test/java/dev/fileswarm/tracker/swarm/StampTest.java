package dev.fileswarm.tracker.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Membership;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StampTest {
    /** Stores of earlier versions have them like that. */
    @Test
    void is_stored_as_numbers_of_fixed_length() {
        Membership ann = new Membership(new PeerName("ann"), Instant.ofEpochMilli(1_790_000_000_000L));
        assertThat(new Stamp(ann, 10, Long.MAX_VALUE).text())
                .isEqualTo("1790000000000" + "000000000000000a" + "7fffffffffffffff");
    }
}
