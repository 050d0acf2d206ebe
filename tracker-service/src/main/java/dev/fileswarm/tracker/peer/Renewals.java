package dev.fileswarm.tracker.peer;

import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.store.Together;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Writes down who was heard of, and up to what they announced; one write for many who are heard of at the same time.
 *
 * <p>Leases, hosts and the newest announcement only ever become newer, so it does not matter which of two writers comes
 * last.
 */
@Component
class Renewals {
    private static final Logger LOG = LoggerFactory.getLogger(Renewals.class);

    private static final int AT_ONCE = 1;
    private static final int MOST = 200;

    /**
     * A lease that lasts that much longer need not be renewed at once. Whoever sends a heartbeat every ten seconds has almost
     * twenty left of thirty.
     */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(15);

    private static final String EPOCH = PeerDocument.ANNOUNCED_EPOCH;
    private static final String SEQUENCE = PeerDocument.ANNOUNCED_SEQUENCE;

    private final PeerStore peers;
    private final MongoOperations mongo;
    private final PeerMemory memory;
    private final Clock clock;
    private final Together<Write, Optional<PeerDocument>> renewals = new Together<>(AT_ONCE, MOST, this::renewAll);
    private final NotedRenewals noted = new NotedRenewals();

    Renewals(PeerStore peers, MongoOperations mongo, PeerMemory memory, Clock clock) {
        this.peers = peers;
        this.mongo = mongo;
        this.memory = memory;
        this.clock = clock;
    }

    /**
     * @param peer as it was when it was heard of
     * @param announced null where nothing was announced
     */
    private record Renewal(PeerDocument peer, CallerHost host, Announced announced) implements Write {}

    /** What was noted, by the peer's id. */
    private record Delayed(Map<String, NotedRenewals.Noted> some) implements Write {}

    /** Both kinds take turns, as two writes for the same peers would conflict, and the store would repeat one. */
    private sealed interface Write {}

    /**
     * Renews a lease, and moves the newest announcement forward, never back. Where the lease lasts for long enough, it is written
     * down within a moment, with others, and what is returned is what the document will be.
     *
     * @param peer as it was when its request came
     * @param announced null where nothing was announced
     * @return the document afterwards; empty when there is no such peer any more, or it is leaving
     */
    Optional<PeerDocument> renew(PeerDocument peer, CallerHost host, Announced announced) {
        Instant now = clock.instant();
        // One that is repeated would find itself written down, and the lease with it.
        boolean isNew = announced != null && announced.isNewerThan(peer.announced(noted.newest(peer)));
        boolean canWait = peer.online()
                && peer.hasLease(now.plus(LONG_ENOUGH))
                && host.text().equals(peer.hostOf(host))
                && noted.add(peer, isNew ? announced : null, now);
        return canWait
                ? Optional.of(peer.announced(noted.newest(peer)))
                : renewals.ask(new Renewal(peer, host, announced));
    }

    @Scheduled(fixedRate = NotedRenewals.TURN_MILLIS)
    void writeDue() {
        renewals.ask(new Delayed(noted.nextTurn()));
    }

    @PreDestroy
    void writeNoted() {
        renewals.ask(new Delayed(noted.all()));
    }

    private void writeDelayed(Map<String, NotedRenewals.Noted> some) {
        try {
            writeAll(some.values().stream().map(Renewals::change).toList());
            noted.written(some);
        } catch (RuntimeException e) {
            LOG.debug("Lease renewals could not be saved, and will be saved with the next batch", e);
        }
    }

    /** Of a peer that signed out or was removed since, and so has another lease, nothing is written. */
    private static UpdateOneModel<Document> change(NotedRenewals.Noted one) {
        Bson same = Filters.and(
                Filters.eq("registeredAt", one.peer().registeredAt()),
                Filters.eq("key", one.peer().key()),
                Filters.gte("leaseUntil", one.peer().leaseUntil()));
        String id = one.peer().id();
        return one.announced() == null
                ? update(id, same, lease(one.at()))
                : update(id, Filters.and(same, behind(one.announced())), announced(one.at(), one.announced()));
    }

    private void writeAll(List<UpdateOneModel<Document>> ones) {
        for (int from = 0; from < ones.size(); from += MOST) {
            List<UpdateOneModel<Document>> next = ones.subList(from, Math.min(ones.size(), from + MOST));
            mongo.execute(PeerDocument.class, peers -> peers.bulkWrite(next, new BulkWriteOptions().ordered(false)));
        }
    }

    private List<Optional<PeerDocument>> renewAll(List<Write> some) {
        List<Renewal> ofPeers = new ArrayList<>();
        for (Write write : some) {
            switch (write) {
                case Delayed delayed -> writeDelayed(delayed.some());
                case Renewal renewal -> ofPeers.add(renewal);
            }
        }
        write(ofPeers);
        // Read after the write: whoever was told to be offline in between is seen to be.
        Map<PeerName, PeerDocument> after = byName(
                ofPeers.stream().map(renewal -> renewal.peer().peerName()).collect(Collectors.toSet()));
        return some.stream()
                .map(write -> write instanceof Renewal renewal
                        ? Optional.ofNullable(after.get(renewal.peer().peerName()))
                        : Optional.<PeerDocument>empty())
                .map(peer -> peer.filter(present -> present.leavingSince() == null))
                .toList();
    }

    private void write(List<Renewal> some) {
        Instant now = clock.instant();
        Map<String, Announced> announced = new LinkedHashMap<>();
        Set<String> asBefore = new HashSet<>();
        List<UpdateOneModel<Document>> ones = new ArrayList<>();
        for (Renewal renewal : some) {
            PeerDocument peer = renewal.peer();
            Stream.of(renewal.announced(), noted.newest(peer))
                    .filter(one -> one != null && one.isNewerThan(peer))
                    .forEach(one -> announced.merge(peer.id(), one, Announced::newer));
            if (renewal.host().text().equals(peer.hostOf(renewal.host()))) asBefore.add(peer.id());
            else {
                // Seldom, so it may be a write of its own.
                Bson host = Updates.set(renewal.host().field(), renewal.host().text());
                ones.add(update(peer.id(), Updates.combine(lease(now), host)));
            }
        }
        announced.forEach((id, newest) -> {
            ones.add(update(id, behind(newest), announced(now, newest)));
            asBefore.remove(id);
        });
        asBefore.forEach(id -> ones.add(update(id, lease(now))));
        writeAll(ones);
        some.forEach(renewal -> memory.changed(renewal.peer().peerName()));
    }

    private static UpdateOneModel<Document> update(String id, Bson update) {
        return new UpdateOneModel<>(present(Filters.eq("_id", id)), update);
    }

    private static UpdateOneModel<Document> update(String id, Bson also, Bson update) {
        return new UpdateOneModel<>(present(Filters.and(Filters.eq("_id", id), also)), update);
    }

    private static Bson present(Bson which) {
        return Filters.and(which, Filters.exists("leavingSince", false));
    }

    /** What is not behind any more was announced, and so renewed, by another request at the same moment. */
    private static Bson behind(Announced newest) {
        return Filters.or(
                Filters.exists(EPOCH, false),
                Filters.lt(EPOCH, newest.epoch()),
                Filters.and(Filters.eq(EPOCH, newest.epoch()), Filters.lt(SEQUENCE, newest.sequence())));
    }

    private static Bson announced(Instant now, Announced newest) {
        return Updates.combine(
                lease(now), Updates.set(EPOCH, newest.epoch()), Updates.set(SEQUENCE, newest.sequence()));
    }

    /** Never back: what was noted before an outage of the store is written after what was heard since. */
    private static Bson lease(Instant now) {
        return Updates.combine(Updates.max("lastSeenAt", now), Updates.max("leaseUntil", now.plus(Presence.LEASE)));
    }

    private Map<PeerName, PeerDocument> byName(Set<PeerName> names) {
        if (names.isEmpty()) return Map.of();
        return peers.findAll(names).stream().collect(Collectors.toMap(PeerDocument::peerName, Function.identity()));
    }
}
