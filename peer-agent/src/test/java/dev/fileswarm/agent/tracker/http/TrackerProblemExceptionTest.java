package dev.fileswarm.agent.tracker.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrackerProblemExceptionTest {
    private static TrackerProblemException naming(String peer) {
        return new TrackerProblemException(
                404, ProblemCode.UNKNOWN_PEER, "No peer is named 'anna'.", List.of(), 0, peer, null);
    }

    @Test
    void the_field_names_the_peer_and_the_wording_does_not_count() {
        assertThat(naming("ben").isUnknownPeer("ben")).isTrue();
        assertThat(naming("ben").isUnknownPeer("anna")).isFalse();
        assertThat(naming(null).isUnknownPeer("anna")).isFalse();
    }
}
