package dev.fileswarm.tracker.audit;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.client.MongoDatabase;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Writes audit entries to the store and to the tracker's log. The store keeps the newest entries of each action, so a flood
 * of pushes cannot displace a ban. Those of operators are counted apart, so no member can displace them. Thread-safe.
 */
@Service
public class AuditLog implements StoreIndexes {
    static final String COLLECTION = "audit";

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");
    private static final int MAX_TEXT_LENGTH = 500;
    private static final long SWEEP_EVERY_MILLIS = 60_000;
    private static final String AFTER_ALL_IDS = "~";
    private static final String OPERATOR = "(operator)";
    private static final int MAX_UNSTORED = 1_000;

    /** Orders the entries of one millisecond. The random start keeps the ids of different trackers apart. */
    private static final AtomicLong SEQUENCE = new AtomicLong(new SecureRandom().nextLong());

    private final MongoOperations mongo;
    private final RequestOrigin origin;
    private final Limits limits;
    private final Clock clock;
    private final Set<String> untrimmed = ConcurrentHashMap.newKeySet();
    private final Queue<AuditEntry> unstored = new ArrayBlockingQueue<>(MAX_UNSTORED);

    AuditLog(MongoOperations mongo, RequestOrigin origin, Limits limits, Clock clock) {
        this.mongo = mongo;
        this.origin = origin;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(COLLECTION, new Index("action", Sort.Direction.ASC)));
    }

    /** Records a change that the current request has made. The texts must hold no secret. */
    public void record(AuditAction action, String subject, @Nullable String detail) {
        Caller caller = origin.caller();
        String actor = caller.peer().map(PeerName::value).orElse(caller.operator() ? OPERATOR : "(tracker)");
        recordAs(actor, action, subject, detail);
    }

    /** Like {@link #record}, for an actor that the request's token does not name. */
    public void recordAs(String actor, AuditAction action, String subject, @Nullable String detail) {
        AuditEntry entry = prepare(actor, action, subject, detail);
        try {
            write(entry);
        } catch (RuntimeException e) {
            // The change has been made, so its request must not fail.
            String fate = unstored.offer(entry) ? "is tried again in a minute" : "is only in this log";
            LOG.warn("Could not store the audit entry for {} {}, which {}", entry.action(), entry.subject(), fate, e);
        }
    }

    /** Describes a change that the current request is about to make, for a later {@link #write}. */
    public AuditEntry prepare(String actor, AuditAction action, String subject, @Nullable String detail) {
        Instant now = clock.instant();
        return new AuditEntry(
                nextId(now),
                now,
                action.text(),
                printable(actor),
                origin.address().orElse(null),
                printable(subject),
                detail == null ? null : printable(detail));
    }

    /** Fails if the store does. Repeating it stores no second entry. */
    public void write(AuditEntry entry) {
        LOG.info(
                "{} {} by {}{}{}",
                entry.action(),
                entry.subject(),
                entry.actor(),
                entry.address() == null ? "" : " from " + entry.address(),
                entry.detail() == null ? "" : ": " + entry.detail());
        store(entry);
    }

    /** Records a restore, which happens before a tracker runs on the store. */
    public static void recordRestore(MongoDatabase store, String cluster, String takenAt, Instant now) {
        store.getCollection(COLLECTION)
                .insertOne(new Document("_id", nextId(now))
                        .append("time", now)
                        .append("action", AuditAction.RESTORE.text())
                        .append("actor", OPERATOR)
                        .append("subject", printable(cluster))
                        .append("detail", printable("the backup of " + takenAt)));
    }

    /**
     * Lists entries, newest first.
     *
     * @param name selects the entries by or about this member, and those about its artifacts
     */
    public Page<AuditEntry> list(
            @Nullable PeerName name, @Nullable AuditAction action, @Nullable String after, int limit) {
        Criteria criteria = where("id").gt("").lt(Objects.requireNonNullElse(Cursor.AUDIT.key(after), AFTER_ALL_IDS));
        Query query = newestFirst(criteria);
        if (action != null) query.addCriteria(where("action").is(action.text()));
        if (name != null) {
            String pattern = "^" + name.lowerCase().replace(".", "\\.") + "($|[/ ])";
            query.addCriteria(new Criteria()
                    .orOperator(
                            where("actor").regex(pattern, "i"), where("subject").regex(pattern, "i")));
        }
        return Page.cut(
                mongo.find(query.limit(limit + 1), AuditEntry.class), limit, entry -> Cursor.AUDIT.behind(entry.id()));
    }

    /** Stores the entries that the store has not taken, and removes the surplus. */
    @Scheduled(fixedDelay = SWEEP_EVERY_MILLIS)
    synchronized void sweep() {
        try {
            while (!unstored.isEmpty()) {
                store(unstored.element());
                unstored.remove();
            }
            for (AuditAction action : AuditAction.values()) {
                if (!untrimmed.remove(action.text())) continue;
                trim(action, where("actor").is(OPERATOR));
                trim(action, where("actor").ne(OPERATOR));
            }
        } catch (RuntimeException e) {
            LOG.debug("A sweep of the audit log failed", e);
        }
    }

    private void store(AuditEntry entry) {
        BulkInsert.missingEntities(mongo, COLLECTION, List.of(entry));
        untrimmed.add(entry.action());
    }

    private void trim(AuditAction action, Criteria actors) {
        long kept = Math.min(limits.most(Quota.AUDIT_ENTRIES_PER_ACTION), Integer.MAX_VALUE);
        Query newestSurplus = newestFirst(where("action").is(action.text()))
                .addCriteria(actors)
                .skip(kept)
                .limit(1);
        for (AuditEntry entry : mongo.find(newestSurplus, AuditEntry.class)) {
            mongo.remove(
                    Query.query(where("action").is(action.text()).and("id").lte(entry.id()))
                            .addCriteria(actors),
                    AuditEntry.class);
        }
    }

    private static String nextId(Instant now) {
        return "%012x-%016x".formatted(now.toEpochMilli(), SEQUENCE.incrementAndGet());
    }

    private static Query newestFirst(Criteria criteria) {
        return Query.query(criteria).with(Sort.by(Sort.Direction.DESC, "id"));
    }

    /** Keeps a user's text from forging a log line or steering a terminal. */
    private static String printable(String text) {
        return UNPRINTABLE
                .matcher(text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)))
                .replaceAll("?");
    }
}
