package dev.fileswarm.tracker.peer.member;

import java.time.Instant;
import org.springframework.data.annotation.TypeAlias;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;

/**
 * A name that may not take part; it outlives the registration.
 *
 * @param key the key the name had, which is banned with it; null when it had none
 * @param retired true if the id is a placeholder, as for a key that was replaced; otherwise null
 * @param removed set if this only revokes the credential of a removed member, which may join again; otherwise null
 */
@TypeAlias("dev.fileswarm.tracker.peer.BanDocument") // stored in each document
@Document("bans")
record BanDocument(
        @MongoId(FieldType.STRING) String id, byte[] key, Instant bannedAt, Boolean retired, Removed removed) {
    /** The name and key of a credential, and the time by which it has expired. */
    record Removed(String name, byte[] key, Instant expiresAt) {}
}
