package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.selection.Demand;
import dev.fileswarm.agent.peer.selection.DownLimit;
import dev.fileswarm.agent.peer.selection.Selection;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StallGuardTest {
    private static final PeerName ANNA = new PeerName("anna");
    private static final long LIMIT = StallGuard.LIMIT.toNanos();

    private final Selection selection =
            Selection.rarestFirst(ChunkLayout.standard(1 << 20), ChunkSet.all(4), DownLimit.NONE, 1);
    private final StallGuard guard = new StallGuard(selection);

    @BeforeEach
    void link() {
        selection.join(ANNA, 0);
        selection.holds(ANNA, ChunkSet.all(4));
        assertThat(guard.check(0)).isEmpty();
    }

    @Test
    void a_download_that_asks_a_willing_source_for_nothing_fails() {
        assertThat(guard.check(LIMIT - 1)).isEmpty();
        assertThat(guard.check(LIMIT).orElseThrow())
                .asString()
                .contains("INTERNAL", "requested nothing for 30 s, although anna");
    }

    @Test
    void a_request_starts_the_time_anew() {
        selection.next(1);
        assertThat(guard.check(LIMIT)).isEmpty();
        selection.withdrawAll();
        assertThat(guard.check(2 * LIMIT)).isEmpty();
    }

    @Test
    void a_busy_source_is_a_reason_to_wait() {
        selection.busy(ANNA, 0, 2 * LIMIT, 0);
        assertThat(guard.check(LIMIT)).isEmpty();
    }

    @Test
    void readers_that_want_nothing_are_a_reason_to_wait() {
        selection.demand(Demand.NONE);
        assertThat(guard.check(LIMIT)).isEmpty();
    }
}
