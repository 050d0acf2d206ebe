package dev.fileswarm.tracker.peer.signing;

import java.time.Instant;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.TypeAlias;
import org.springframework.data.mongodb.core.mapping.Document;

/** A nonce that was answered. Its unique id is what makes a nonce single-use at all trackers together. */
@TypeAlias("dev.fileswarm.tracker.peer.UsedNonceDocument") // stored in each document
@Document("usedNonces")
public record UsedNonceDocument(@Id String id, Instant expiresAt) {}
