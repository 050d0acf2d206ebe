package dev.fileswarm.tracker.peer.signing;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Credential;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.springframework.stereotype.Component;

/** Makes credentials: the cluster's signed word that a name has a key, which peers check without the tracker. */
@Component
public class Credentials {
    public static final Duration LIFE = Duration.ofHours(24);

    private final Cluster cluster;
    private final Clock clock;

    Credentials(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    public record Issued(String text, Instant expiresAt) {}

    public Issued issue(PeerName name, byte[] key) {
        Instant expiresAt = clock.instant().plus(LIFE).truncatedTo(ChronoUnit.SECONDS);
        String text = Credential.issue(cluster.trackerId(), name, PeerKey.of(key), expiresAt, cluster::sign);
        return new Issued(text, expiresAt);
    }

    /** Signs that a key may read the private data of a scope, for as long as a credential lasts. */
    public String grant(Scope scope, String key, long epoch) {
        return Grant.issue(scope, PeerKey.parse(key), epoch, clock.instant().plus(LIFE), cluster::sign);
    }

    /** True once a credential that expires then has lived half its life. */
    public boolean isDue(Instant expiresAt) {
        return expiresAt == null || clock.instant().isAfter(expiresAt.minus(LIFE.dividedBy(2)));
    }
}
