package dev.fileswarm.tracker.peer;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.client.model.Filters;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Repository;

/** Reads and changes peer documents; every change is one document's, and says what it expects to find. */
@Repository
public class PeerStore implements StoreIndexes {
    private static final String EPHEMERAL = "enrollment.ephemeral";
    private static final String REACHABLE = "status.reachable";
    private static final String LOCAL_ADDRESSES = "status.localAddresses";

    private final MongoOperations mongo;
    private final PeerMemory memory;
    private final Remembered<PeerName, Optional<PeerDocument>> peers;

    PeerStore(MongoOperations mongo, PeerMemory memory, Clock clock) {
        this.mongo = mongo;
        this.memory = memory;
        // Whose lease is about to end, or has, may come back at any moment, at any tracker.
        this.peers = memory.remember(
                (name, peer) -> name,
                peer -> peer.filter(present -> present.hasLease(clock.instant().plus(PeerMemory.BELIEVED)))
                        .isPresent(),
                this::findEach);
    }

    @Override
    public List<On> indexes() {
        return List.of(
                StoreIndexes.on("peers", new Index("leaseUntil", Sort.Direction.ASC)),
                StoreIndexes.on("peers", new Index("lastSeenAt", Sort.Direction.ASC)),
                StoreIndexes.on("peers", new Index("groups", Sort.Direction.ASC).sparse()),
                // Of the few that are leaving, so that no heartbeat writes it.
                StoreIndexes.on("peers", new Index("leavingSince", Sort.Direction.ASC).sparse()));
    }

    public Optional<PeerDocument> find(PeerName name) {
        return peers.ask(name);
    }

    /** As it is, or was a moment ago: see {@link PeerMemory}. */
    Optional<PeerDocument> recall(PeerName name) {
        return peers.recall(name);
    }

    /** Those of the names that are registered; the same. */
    List<PeerDocument> recallAll(Collection<PeerName> names) {
        return peers.recallAll(names).values().stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private List<Optional<PeerDocument>> findEach(List<PeerName> names) {
        Map<String, PeerDocument> found =
                findAll(Set.copyOf(names)).stream().collect(Collectors.toMap(PeerDocument::id, Function.identity()));
        return names.stream()
                .map(name -> Optional.ofNullable(found.get(name.lowerCase())))
                .toList();
    }

    public List<PeerDocument> findAll(Collection<PeerName> names) {
        List<String> ids = names.stream().map(PeerName::lowerCase).toList();
        return Plain.find(mongo, PeerDocument.class, Filters.in("_id", ids));
    }

    /** By name; {@code after} may be null. One more than a page shows, where there are as many. */
    public List<PeerDocument> list(PeerFilter filter, String after, int count, Instant now) {
        List<Criteria> all = new ArrayList<>();
        if (after != null) all.add(where("id").gt(after));
        if (filter.online() != null) all.add(filter.online() ? online(filter, now) : offline(filter, now));
        if (!Boolean.TRUE.equals(filter.online())) all.add(notVanished(now));
        if (filter.seenSince() != null) {
            all.add(where("lastSeenAt").gte(filter.seenSince()));
            all.add(where("id").nin(filter.hiddenBefore(filter.seenSince())));
        }
        // While few are online MongoDB finds the index of leases best, and stays with it when all are: it then sorts
        // them for each page.
        Query query = Query.query(new Criteria().andOperator(all)).withHint("_id_");
        return mongo.find(OneAnswer.of(count, query.with(Sort.by("id"))), PeerDocument.class);
    }

    /** All records after a name, in order, including those of vanished members. The caller closes the stream. */
    public Stream<PeerDocument> streamAfter(String after) {
        return mongo.stream(Query.query(where("id").gt(after)).with(Sort.by("id")), PeerDocument.class);
    }

    private static Criteria notVanished(Instant now) {
        return new Criteria()
                .orOperator(where(EPHEMERAL).ne(true), where("leaseUntil").gt(now));
    }

    private static Criteria online(PeerFilter filter, Instant now) {
        return where("leaseUntil").gt(now).and("id").nin(filter.hidden());
    }

    private static Criteria offline(PeerFilter filter, Instant now) {
        Criteria lapsed = where("leaseUntil").lte(now);
        return new Criteria().orOperator(lapsed, where("id").in(filter.hidden()));
    }

    /** Asked seldom, so there is no index for it. */
    public List<PeerDocument> withKey(byte[] key) {
        return mongo.find(Query.query(where("key").is(key)), PeerDocument.class);
    }

    /** Throws {@link org.springframework.dao.DuplicateKeyException} when the name is taken. */
    public void insert(PeerDocument peer) {
        BulkInsert.one(mongo, peer);
    }

    /** Only while the name still has that key: it may have been removed and taken by somebody else meanwhile. */
    boolean signIn(
            PeerDocument peer,
            CallerHost host,
            int tcpPort,
            int udpPort,
            String agentVersion,
            Instant now,
            Instant leaseUntil) {
        Update update = new Update()
                .set("lastSeenAt", now)
                .set("leaseUntil", leaseUntil)
                .set("tcpPort", tcpPort)
                .set("udpPort", udpPort)
                .unset("claimedHost")
                .unset("extraAddresses")
                .unset(REACHABLE)
                .unset(LOCAL_ADDRESSES)
                .unset(host.otherField())
                .set(host.field(), host.text());
        if (agentVersion == null) update.unset("agentVersion");
        else update.set("agentVersion", agentVersion);
        Criteria key = where("key");
        Criteria sameKey = peer.key() == null ? key.exists(false) : key.is(peer.key());
        return changes(peer.peerName(), present(peer.peerName()).addCriteria(sameKey), update);
    }

    /** Returns false if the membership has ended, or no longer has the former key. */
    public boolean changeKey(PeerInfo member, byte[] newKey, KeyChange change) {
        Query unchanged = present(member.name())
                .addCriteria(where("registeredAt").is(member.registeredAt()))
                .addCriteria(where("key").is(Text.bytes(change.formerKey())));
        Update update = new Update()
                .set("key", newKey)
                .push("keyChanges", change)
                .unset("status")
                .unset(PeerDocument.ANNOUNCED_EPOCH)
                .unset(PeerDocument.ANNOUNCED_SEQUENCE);
        return changes(member.name(), unchanged, update);
    }

    public void setCredentialUntil(PeerName name, Instant until) {
        changes(name, present(name), new Update().set("credentialUntil", until));
    }

    /** Changes nothing else: verifying takes seconds, in which the peer may have changed its ports. */
    public boolean setExtraAddresses(PeerName name, List<String> addresses) {
        return changes(name, present(name), new Update().set("extraAddresses", addresses));
    }

    public boolean setAddresses(PeerName name, int tcpPort, int udpPort, String claimedHost) {
        Update update = new Update().set("tcpPort", tcpPort).set("udpPort", udpPort);
        if (claimedHost == null) update.unset("claimedHost");
        else update.set("claimedHost", claimedHost);
        return changes(name, present(name), update);
    }

    public boolean setStatus(PeerName name, String site, Long freeDiskBytes) {
        return changes(
                name, present(name), new Update().set("status.site", site).set("status.freeDiskBytes", freeDiskBytes));
    }

    public boolean setLocalAddresses(PeerName name, List<PeerAddress> addresses) {
        return changes(name, present(name), new Update().set(LOCAL_ADDRESSES, addresses));
    }

    /** Does nothing if the peer has moved to another port during the probe. */
    public void setReachable(PeerDocument probed, boolean reachable) {
        changes(
                probed.peerName(),
                same(probed).addCriteria(where("tcpPort").is(probed.tcpPort())),
                new Update().set(REACHABLE, reachable));
    }

    boolean existsIn(String group) {
        return mongo.findOne(Query.query(where("groups").is(group)), PeerDocument.class) != null;
    }

    /** Returns whether the groups have changed. */
    public boolean addGroup(PeerDocument peer, String group) {
        return changes(
                peer.peerName(),
                same(peer).addCriteria(where("groups").ne(group)),
                new Update().addToSet("groups", group));
    }

    /** Returns whether the groups have changed. */
    public boolean removeGroup(PeerDocument peer, String group) {
        return changes(
                peer.peerName(), same(peer).addCriteria(where("groups").is(group)), new Update().pull("groups", group));
    }

    void endLease(PeerName name, Instant now) {
        Query held = present(name).addCriteria(where("leaseUntil").gt(now));
        changes(name, held, new Update().set("leaseUntil", now).set("lastSeenAt", now));
    }

    /** True for exactly one caller at each change, whichever tracker it is on. */
    boolean tellsOnline(PeerName name, Instant now) {
        Query query = present(name)
                .addCriteria(where("online").is(false))
                .addCriteria(where("leaseUntil").gt(now));
        return changes(name, query, new Update().set("online", true));
    }

    /** True for exactly one caller at each change, whichever tracker it is on. */
    boolean tellsOffline(PeerName name, Instant now) {
        Query query = Query.query(where("_id").is(name.lowerCase()))
                .addCriteria(where("online").is(true))
                .addCriteria(where("leaseUntil").lte(now));
        return changes(name, query, new Update().set("online", false));
    }

    /** Those whose lease ended in that time, and who were not told to be offline. */
    public List<PeerDocument> lapsed(Instant from, Instant until, int count) {
        Criteria ended = where("leaseUntil").gt(from).lte(until).and("online").is(true);
        return mongo.find(Query.query(ended).limit(count), PeerDocument.class);
    }

    public List<PeerDocument> keylessUnusedSince(Instant since, int count) {
        return mongo.find(
                Query.query(where("lastSeenAt").lt(since).and("key").exists(false))
                        .limit(count),
                PeerDocument.class);
    }

    public List<PeerDocument> ephemeralUnseenSince(Instant since, int count) {
        return mongo.find(
                Query.query(where("lastSeenAt").lt(since).and(EPHEMERAL).is(true))
                        .limit(count),
                PeerDocument.class);
    }

    public List<PeerDocument> leavingSince(Instant since, int count) {
        return mongo.find(Query.query(where("leavingSince").lt(since)).limit(count), PeerDocument.class);
    }

    void seen(PeerName name, Instant now) {
        changes(name, present(name), new Update().max("lastSeenAt", now));
    }

    public boolean markLeaving(PeerDocument peer, Instant now) {
        Update update = new Update().set("leavingSince", now).set("leaseUntil", now);
        return changes(peer.peerName(), same(peer), update);
    }

    public boolean markLeavingIfOffline(PeerDocument peer, Instant now) {
        return changes(
                peer.peerName(),
                same(peer).addCriteria(where("leaseUntil").lte(now)),
                new Update().set("leavingSince", now));
    }

    /** Begins a new {@link Membership} for a record that is leaving, so that nothing stored for the old one counts. */
    public void restartMembership(PeerDocument peer, Instant now) {
        Instant since =
                now.isAfter(peer.registeredAt()) ? now : peer.registeredAt().plusMillis(1);
        changes(
                peer.peerName(),
                same(peer),
                new Update()
                        .set("registeredAt", since)
                        .unset("leavingSince")
                        .unset(PeerDocument.ANNOUNCED_EPOCH)
                        .unset(PeerDocument.ANNOUNCED_SEQUENCE));
    }

    public void remove(PeerDocument peer) {
        mongo.remove(same(peer), PeerDocument.class);
        memory.changed(peer.peerName());
    }

    /** That registration, and none that somebody made of the same name after it. */
    private static Query same(PeerDocument peer) {
        return Query.query(where("_id").is(peer.id()).and("registeredAt").is(peer.registeredAt()));
    }

    long count(Instant now) {
        return mongo.count(Query.query(notVanished(now)), PeerDocument.class);
    }

    long countOnline(Instant now) {
        return mongo.count(Query.query(where("leaseUntil").gt(now)), PeerDocument.class);
    }

    private static Query present(PeerName name) {
        return Query.query(where("_id").is(name.lowerCase()).and("leavingSince").exists(false));
    }

    private boolean changes(PeerName name, Query query, Update update) {
        try {
            return mongo.updateFirst(query, update, PeerDocument.class).getMatchedCount() > 0;
        } finally {
            memory.changed(name); // it may have come to pass where nobody heard so
        }
    }
}
