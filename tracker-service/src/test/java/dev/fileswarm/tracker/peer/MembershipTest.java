package dev.fileswarm.tracker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MembershipTest {
    /** Stores of earlier versions have them like that. */
    @Test
    void is_stored_with_thirteen_digits_of_its_begin() {
        assertThat(text(0)).isEqualTo("ann@0000000000000");
        assertThat(text(1_790_000_000_000L)).isEqualTo("ann@1790000000000");
    }

    private static String text(long sinceMillis) {
        return new Membership(new PeerName("Ann"), Instant.ofEpochMilli(sinceMillis)).text();
    }
}
