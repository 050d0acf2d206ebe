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
 * @param retired true for a key that was replaced; otherwise null
 */
@TypeAlias("dev.fileswarm.tracker.peer.BanDocument") // stored in each document
@Document("bans")
record BanDocument(@MongoId(FieldType.STRING) String id, byte[] key, Instant bannedAt, Boolean retired) {}
