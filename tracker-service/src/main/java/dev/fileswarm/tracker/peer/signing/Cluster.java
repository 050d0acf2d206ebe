package dev.fileswarm.tracker.peer.signing;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.protocol.signing.Payloads;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.StoreFormat;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Component;

/** The identity that all trackers of one store share: an id, a key that signs credentials, and secrets. */
@Component
public class Cluster {
    private static final int ID_BYTES = 16;
    private static final int SECRET_BYTES = 32;

    private final MongoOperations mongo;
    private final ClusterDocument document;
    private final PrivateKey privateKey;

    Cluster(MongoOperations mongo, Clock clock) {
        this.mongo = mongo;
        this.document = findOrMake(mongo, clock);
        this.privateKey = Ed25519.privateKey(document.privateKey());
    }

    public String trackerId() {
        return new String(document.trackerId(), StandardCharsets.UTF_8);
    }

    /** What peers check credentials with, in base64url. */
    public String publicKey() {
        return Text.of(document.publicKey());
    }

    /** The secret of the {@link StandingInvitation}. It is read from the store, because any tracker may replace it. */
    public String joinSecret() {
        return JoinSecret.withCheck(
                mongo.findById(ClusterDocument.ID, ClusterDocument.class).joinSecret());
    }

    /** Returns the new secret. */
    String replaceJoinSecret() {
        String random = JoinSecret.random(new SecureRandom());
        mongo.updateFirst(
                Query.query(where("id").is(ClusterDocument.ID)),
                new Update().set("joinSecret", random),
                ClusterDocument.class);
        return JoinSecret.withCheck(random);
    }

    public Payloads payloads() {
        return new Payloads(trackerId());
    }

    Instant createdAt() {
        return document.createdAt();
    }

    byte[] challengeSecret() {
        return document.challengeSecret();
    }

    byte[] sign(byte[] message) {
        return Ed25519.sign(privateKey, message);
    }

    private static ClusterDocument findOrMake(MongoOperations mongo, Clock clock) {
        ClusterDocument found = mongo.findById(ClusterDocument.ID, ClusterDocument.class);
        if (found != null) return found;
        KeyPair keys = Ed25519.generate();
        try {
            return BulkInsert.one(
                    mongo,
                    new ClusterDocument(
                            ClusterDocument.ID,
                            Text.of(Text.random(ID_BYTES)).getBytes(StandardCharsets.UTF_8),
                            StoreFormat.CURRENT,
                            keys.getPrivate().getEncoded(),
                            PeerKey.of(keys.getPublic()).toBytes(),
                            Text.random(SECRET_BYTES),
                            JoinSecret.random(new SecureRandom()),
                            clock.instant()));
        } catch (DuplicateKeyException e) {
            // Another tracker was first: its identity is the cluster's.
            return mongo.findById(ClusterDocument.ID, ClusterDocument.class);
        }
    }
}
