package dev.fileswarm.agent.base.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantTest {
    private static final PeerKey KEY = PeerIdentity.generate().key();

    @ParameterizedTest
    @CsvSource({"a,1,0,true", "a,1,29,true", "a,1,30,false", "a,2,0,false", "a,0,0,false", "b,1,0,false"})
    void a_renewal_counts_if_it_changes_the_terms_or_lasts_much_longer(
            String scope, long epoch, long minutesLater, boolean isAsGood) {
        assertThat(grant("a", 1, 0).isAsGoodAs(grant(scope, epoch, minutesLater)))
                .isEqualTo(isAsGood);
    }

    private static Grant grant(String scope, long epoch, long minutes) {
        return new Grant("", new Scope(scope.repeat(32)), KEY, epoch, Instant.EPOCH.plus(Duration.ofMinutes(minutes)));
    }
}
