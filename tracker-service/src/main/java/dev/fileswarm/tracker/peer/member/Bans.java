package dev.fileswarm.tracker.peer.member;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.BansVersion;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.Tokens;
import dev.fileswarm.tracker.peer.signing.Credentials;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Component;

/** The names and keys that an operator has shut out, and the revoked credentials of removed members. */
@Component
public class Bans implements StoreIndexes {
    private static final String RETIRED = "retired";
    private static final String REMOVED_EXPIRY = "removed.expiresAt";
    private static final int PLACEHOLDER_BYTES = 12;

    private final MongoOperations mongo;
    private final PeerStore peers;
    private final Tokens tokens;
    private final Presence presence;
    private final BansVersion version;
    private final Clock clock;

    Bans(MongoOperations mongo, PeerStore peers, Tokens tokens, Presence presence, BansVersion version, Clock clock) {
        this.mongo = mongo;
        this.peers = peers;
        this.tokens = tokens;
        this.presence = presence;
        this.version = version;
        this.clock = clock;
    }

    @Override
    public List<On> indexes() {
        return List.of(
                StoreIndexes.on("bans", new Index("key", Sort.Direction.ASC)),
                StoreIndexes.on("bans", new Index(REMOVED_EXPIRY, Sort.Direction.ASC)));
    }

    /**
     * The name, and all other names of its key, as they are one peer. The ban stands before the tokens go, and whoever
     * signs in looks for a ban after its token is made: whichever comes first, no token survives.
     */
    void ban(PeerName name) {
        byte[] key = peers.find(name).map(PeerDocument::key).orElse(null);
        banOne(name, key);
        if (key != null) banOthers(name, key);
        version.change();
    }

    /**
     * Bans a key for good, and frees its name for another key. Bans are stored and listed by name, so this one gets a placeholder.
     */
    void retire(PeerName name, byte[] key) {
        String placeholder = placeholder(RETIRED, Text.of(key));
        Upsert.run(() -> mongo.save(new BanDocument(placeholder, key, clock.instant(), true, null)));
        endSessions(name);
        banOthers(name, key);
        mongo.remove(
                Query.query(where("_id")
                        .is(name.lowerCase())
                        .and("key")
                        .is(key)
                        .and(RETIRED)
                        .exists(false)),
                BanDocument.class);
        version.change();
    }

    /** Makes agents refuse the credential that a removed member still has. Also forgets the revocations that have expired. */
    void revoke(PeerDocument member) {
        if (member.key() == null) return;
        Instant now = clock.instant();
        mongo.remove(Query.query(where(REMOVED_EXPIRY).lt(now)), BanDocument.class);
        BanDocument.Removed removed = new BanDocument.Removed(member.id(), member.key(), now.plus(Credentials.LIFE));
        Upsert.run(() -> mongo.save(new BanDocument(revocationOf(member), null, now, true, removed)));
        version.change();
    }

    /** Ends the revocation of a member that has joined again with the same name and key. */
    public void readmit(PeerDocument member) {
        Query revocation = Query.query(where("_id").is(revocationOf(member)));
        if (mongo.remove(revocation, BanDocument.class).getDeletedCount() > 0) version.change();
    }

    private static String revocationOf(PeerDocument member) {
        return placeholder("removed", member.id() + " " + Text.of(member.key()));
    }

    private static String placeholder(String kind, String subject) {
        return kind + "-" + HexFormat.of().formatHex(Digest.sha256(subject).toBytes(), 0, PLACEHOLDER_BYTES);
    }

    private void banOthers(PeerName name, byte[] key) {
        peers.withKey(key).stream()
                .map(PeerDocument::peerName)
                .filter(other -> !other.equals(name))
                .forEach(other -> banOne(other, key));
    }

    private void banOne(PeerName name, byte[] key) {
        // A member that has taken a placeholder for its name must not displace the retired key.
        boolean isPlaceholder = mongo.exists(
                Query.query(where("_id").is(name.lowerCase()).and(RETIRED).is(true)), BanDocument.class);
        Update ban = new Update().set("bannedAt", clock.instant());
        // A ban that is repeated after the name was removed still is one of its key.
        if (key != null && !isPlaceholder) ban.set("key", key);
        Upsert.run(() -> mongo.upsert(Query.query(where("_id").is(name.lowerCase())), ban, BanDocument.class));
        endSessions(name);
    }

    private void endSessions(PeerName name) {
        tokens.endAll(name);
        presence.tell(new PeerEvent.SignedOut(name, null));
        presence.end(name);
        presence.tell(new PeerEvent.Banned(name));
    }

    /** Of the name, and of all other names that were banned with its key. */
    void lift(PeerName name) {
        BanDocument ban = mongo.findById(name.lowerCase(), BanDocument.class);
        if (ban != null && ban.retired() != null)
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED, "This key has been replaced, and stays banned. Use a new key.");
        if (ban != null && ban.key() != null)
            mongo.remove(Query.query(where("key").is(ban.key()).and(RETIRED).exists(false)), BanDocument.class);
        mongo.remove(Query.query(where("_id").is(name.lowerCase())), BanDocument.class);
        version.change(); // also where there is none: it may be lifted once more because this failed the first time
    }

    /** The banned names, in lower case. */
    Set<String> names() {
        return Plain.distinct(mongo, "bans", "_id");
    }

    /** By name; {@code after} may be null. */
    Page<BanDocument> list(String after, int limit) {
        Query query = after == null ? new Query() : Query.query(where("_id").gt(after));
        return Page.cut(
                mongo.find(query.with(Sort.by("_id")).limit(limit + 1), BanDocument.class),
                limit,
                ban -> Cursor.BANS.behind(ban.id()));
    }

    /** @param key null for a name without one */
    public void refuse(PeerName name, byte[] key) {
        if (mongo.exists(Query.query(where("_id").is(name.lowerCase())), BanDocument.class)
                || key != null && covers(key))
            throw new ProblemException(
                    ErrorCode.BANNED, "The operator of this tracker has banned '" + name + "' or its key.");
    }

    boolean covers(byte[] key) {
        return mongo.exists(Query.query(where("key").is(key)), BanDocument.class);
    }
}
