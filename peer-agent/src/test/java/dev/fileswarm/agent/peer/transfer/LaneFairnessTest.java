package dev.fileswarm.agent.peer.transfer;

import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.INBOUND;
import static dev.fileswarm.agent.peer.transfer.TcpLanes.Direction.OUTBOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the lanes of one link may take from other links. */
class LaneFairnessTest {
    private final HandSetClock clock = new HandSetClock();
    private final UploadGate gate = new UploadGate(1, () -> 2, 1, Duration.ZERO, Duration.ZERO, clock);
    private final LinkSlot link = new LinkSlot(gate, clock);
    private final LinkSlot otherLink = new LinkSlot(gate, clock);

    @Test
    void theWritersOfALinkShareOneSlot() {
        assertThat(link.enter()).isTrue();
        assertThat(link.enter()).isTrue();
        link.leave();
        assertThat(otherLink.enter()).isFalse();
        link.leave();
        assertThat(otherLink.enter()).isTrue();
    }

    @Test
    void anotherLaneDoesNotExtendTheTurn() {
        assertThat(link.enter()).isTrue();
        clock.advance(Duration.ofSeconds(3));
        assertThat(link.enter()).isTrue();

        assertThat(otherLink.enter()).isFalse();

        assertThat(link.mayGoOn()).isFalse();
        assertThat(link.enter()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, false, 8", "2, false, 7", "4, false, 3", "9, false, 0", "1, true, 8", "2, true, 0"})
    void receiversGetEqualShares(int receivers, boolean isLimited, int lanes) {
        assertThat(new LaneBudget(() -> receivers, clock).fairShare(isLimited)).isEqualTo(lanes);
    }

    @Test
    void eachDirectionHasItsOwnBudget() {
        LaneBudget budget = new LaneBudget(() -> 1, clock);
        PeerKey peer = PeerIdentity.generate().key();
        for (int i = 0; i < LaneBudget.MAX_LANES; i++)
            assertThat(budget.tryAcquire(OUTBOUND, peer)).isTrue();

        assertThat(budget.tryAcquire(OUTBOUND, peer)).isFalse();
        assertThat(budget.tryAcquire(INBOUND, peer)).isTrue();
    }
}
