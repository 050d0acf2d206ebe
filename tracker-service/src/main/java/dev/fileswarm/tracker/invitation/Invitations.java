package dev.fileswarm.tracker.invitation;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Service;

/** Stores invitations. A use is one conditional write, so any number of trackers count exactly. Thread-safe. */
@Service
public class Invitations implements StoreIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(Invitations.class);
    private static final int ID_LENGTH = 12;

    /** How long an expired or revoked invitation is still listed, and refused with its reason. */
    private static final Duration RETENTION = Duration.ofDays(90);

    private final MongoOperations mongo;
    private final AuditLog audit;
    private final Clock clock;

    Invitations(MongoOperations mongo, AuditLog audit, Clock clock) {
        this.mongo = mongo;
        this.audit = audit;
        this.clock = clock;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on("invitations", new Index("standing", Sort.Direction.ASC)));
    }

    public Invitation create(String secret, Terms terms) {
        Instant cutoff = clock.instant().minus(RETENTION);
        for (String end : List.of("revokedAt", "terms.expiresAt")) {
            // A file may provide its revoked secret again at any later start. A replaced invitation ties its members to
            // its successor.
            mongo.remove(
                    Query.query(where("standing")
                            .is(false)
                            .and("file")
                            .exists(false)
                            .and("origin")
                            .exists(false)
                            .and(end)
                            .lt(cutoff)),
                    Invitation.class);
        }
        Invitation invitation = insert(secret, /* standing= */ false, terms, clock.instant(), null);
        audit.record(AuditAction.INVITE, invitation.id(), terms.describe());
        return invitation;
    }

    /** Stores a standing invitation, unless another tracker has just stored the same. */
    public Invitation createStanding(String secret, Instant createdAt) {
        try {
            return insert(secret, /* standing= */ true, Terms.UNLIMITED, createdAt, null);
        } catch (DuplicateKeyException e) {
            return withSecret(secret).orElseThrow(() -> e);
        }
    }

    /**
     * Stores the invitation of a file, and revokes the older ones of that file name. A revoked secret changes nothing, so a tracker
     * that starts with an outdated file does no harm.
     */
    public void provide(String file, String secret, Terms terms) {
        Invitation invitation = withSecret(secret).orElseGet(() -> createProvided(file, secret, terms));
        if (invitation.revokedAt() != null) {
            LOG.warn(
                    "Invitation {} is revoked and admits no machine. Put a new secret into the file {}.",
                    invitation.id(),
                    file);
            return;
        }
        update(unrevoked(invitation.id()), new Update().set("file", file).set("terms", terms));
        Criteria older = where("file").is(file).and("createdAt").lt(invitation.createdAt());
        mongo.find(Query.query(older), Invitation.class).forEach(former -> revoke(former.id()));
    }

    private Invitation createProvided(String file, String secret, Terms terms) {
        try {
            Invitation invitation = insert(secret, /* standing= */ false, terms, clock.instant(), file);
            audit.record(AuditAction.INVITE, invitation.id(), terms.describe());
            return invitation;
        } catch (DuplicateKeyException e) {
            return withSecret(secret).orElseThrow(() -> e);
        }
    }

    /** The current and all former standing invitations, oldest first. */
    public List<Invitation> standing() {
        return mongo.find(Query.query(where("standing").is(true)), Invitation.class).stream()
                .sorted(Comparator.comparing(Invitation::createdAt))
                .toList();
    }

    public Optional<Invitation> find(String id) {
        return Optional.ofNullable(mongo.findById(id, Invitation.class));
    }

    /** Like {@link #find}, but fails with {@code invitation-not-found}. */
    public Invitation get(String id) {
        return find(id).orElseThrow(() ->
                new ProblemException(ErrorCode.INVITATION_NOT_FOUND, "No invitation has the id '" + id + "'."));
    }

    public static String idOf(String secret) {
        return hash(secret).substring(0, ID_LENGTH);
    }

    public Optional<Invitation> withSecret(String secret) {
        return find(idOf(secret)).filter(found -> found.hash().equals(hash(secret)));
    }

    /** Lists invitations by id. */
    public Page<Invitation> list(Predicate<Invitation> filter, @Nullable String after, int limit) {
        Query query = Query.query(where("id").gt(Objects.requireNonNullElse(Cursor.INVITATIONS.key(after), "")));
        try (Stream<Invitation> all = mongo.stream(query.with(Sort.by("id")), Invitation.class)) {
            return Page.cut(
                    all.filter(filter).limit(limit + 1L).toList(), limit, last -> Cursor.INVITATIONS.behind(last.id()));
        }
    }

    /** Takes one use, or fails with the reason why none is left. */
    public void use(Invitation invitation) {
        Criteria available = unrevoked(invitation.id());
        Integer uses = invitation.terms().uses();
        if (uses != null) available = available.and("used").lt(uses);
        // The loop repeats only if a use was refunded between the write and the read.
        while (!update(available, new Update().inc("used", 1L))) {
            get(invitation.id()).requireUsable(clock.instant());
        }
    }

    /** Records that an invitation for one use has had it. */
    public void markUsed(String id) {
        update(where("id").is(id), new Update().set("used", 1L));
    }

    /** Returns a use that admitted no machine. */
    public void refund(Invitation invitation) {
        update(where("id").is(invitation.id()), new Update().inc("used", -1L));
    }

    /** Repeating it changes nothing. */
    public void revoke(String id) {
        if (update(unrevoked(id), new Update().set("revokedAt", clock.instant())))
            audit.record(AuditAction.REVOKE, id, null);
    }

    /**
     * Revokes an invitation, and stores one with the same terms and remaining uses under a new secret. Empty if the invitation was
     * revoked already, so that concurrent calls leave one successor.
     */
    public Optional<Invitation> replace(Invitation former, String secret) {
        Instant now = clock.instant();
        if (!update(unrevoked(former.id()), new Update().set("revokedAt", now).set("origin", former.series())))
            return Optional.empty();
        audit.record(AuditAction.REVOKE, former.id(), null);
        long used = get(former.id()).used();
        Invitation successor = BulkInsert.one(
                mongo,
                new Invitation(
                        idOf(secret),
                        hash(secret),
                        false,
                        former.terms(),
                        used,
                        now,
                        null,
                        former.file(),
                        former.series()));
        audit.record(AuditAction.INVITE, successor.id(), "replaces invitation " + former.id());
        return Optional.of(successor);
    }

    private Invitation insert(String secret, boolean standing, Terms terms, Instant createdAt, @Nullable String file) {
        return BulkInsert.one(
                mongo, new Invitation(idOf(secret), hash(secret), standing, terms, 0, createdAt, null, file, null));
    }

    private static Criteria unrevoked(String id) {
        return where("id").is(id).and("revokedAt").exists(false);
    }

    private boolean update(Criteria criteria, Update update) {
        return mongo.updateFirst(Query.query(criteria), update, Invitation.class)
                        .getMatchedCount()
                > 0;
    }

    /** A secret has at least 120 random bits, so it needs no salt or slow hash. */
    private static String hash(String secret) {
        return Digest.sha256(secret).toString();
    }
}
