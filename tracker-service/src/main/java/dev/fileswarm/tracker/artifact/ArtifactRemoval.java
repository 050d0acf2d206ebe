package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.store.StoreClock;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Removes artifacts and versions on request, and artifacts and lists of writers and readers when their owner deregisters. An artifact's tombstone always stays. */
@Component
class ArtifactRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactRemoval.class);
    private static final long SWEEP_EVERY_MILLIS = 300_000;

    private final ArtifactStore artifacts;
    private final VersionStore versions;
    private final WritersStore writers;
    private final Peers peers;
    private final ArtifactAudit audit;
    private final ReadersStore readers;
    private final StoreClock storeClock;
    private final Clock clock;
    private final ApplicationEventPublisher events;

    ArtifactRemoval(
            ArtifactStore artifacts,
            VersionStore versions,
            WritersStore writers,
            Peers peers,
            ArtifactAudit audit,
            ReadersStore readers,
            StoreClock storeClock,
            Clock clock,
            ApplicationEventPublisher events) {
        this.artifacts = artifacts;
        this.versions = versions;
        this.writers = writers;
        this.peers = peers;
        this.audit = audit;
        this.readers = readers;
        this.storeClock = storeClock;
        this.clock = clock;
        this.events = events;
    }

    /** Returns false if there was no such artifact. */
    boolean remove(ArtifactId id) {
        return remove(id, artifacts.get(id).member());
    }

    /** Removes the artifact if it belongs to this membership. Also finishes a removal that was interrupted. */
    boolean remove(ArtifactId id, String member) {
        boolean removed = false;
        ArtifactDocument artifact = artifacts.get(id);
        while (!removed && !artifact.isTombstone() && artifact.member().equals(member)) {
            removed = artifacts.replace(artifact, artifact.toTombstone());
            artifact = artifacts.get(id);
        }
        if (artifact.removedThrough() > 0) versions.deleteThrough(id, artifact.removedThrough());
        if (removed) audit.removed(id);
        events.publishEvent(new VersionsRemoved(id));
        return removed;
    }

    /**
     * Removes one version, and the artifact with its last version.
     *
     * @param untag whether to remove the version's tags too, rather than refuse a version that has any
     */
    void removeVersion(PeerInfo owner, ArtifactId id, long number, boolean untag) {
        artifacts.update(id, artifact -> {
            if (!artifact.belongsTo(owner)) throw NotFound.artifact(id);
            // The previous removal may have been interrupted, and is about to be forgotten.
            if (artifact.lastRemoved() != null) versions.tombstone(id, artifact.lastRemoved(), clock.instant());
            VersionDocument version = versions.find(id, number)
                    .filter(artifact::contains)
                    .orElseThrow(() -> NotFound.version(id, number));
            if (version.change() != null)
                throw new ProblemException(
                        ErrorCode.TAG_HAS_CHAIN,
                        id + ":v" + number
                                + " is a change that later versions build on. The tracker prunes such versions by itself.");
            if (!untag) requireUntagged(artifact, number);
            return artifact.withoutVersion(number);
        });
        versions.tombstone(id, number, clock.instant());
        audit.removed(id, number);
        ArtifactDocument rest = artifacts.update(
                id,
                artifact -> versions.page(artifact, Long.MAX_VALUE, 1).isEmpty() ? artifact.toTombstone() : artifact);
        if (rest.isTombstone()) versions.deleteThrough(id, rest.removedThrough());
        events.publishEvent(new VersionsRemoved(id));
    }

    private static void requireUntagged(ArtifactDocument artifact, long number) {
        String tags = artifact.tags().stream()
                .filter(move -> move.number() == number)
                .map(TagMove::name)
                .collect(Collectors.joining(", "));
        if (tags.isEmpty()) return;
        throw new ProblemException(
                ErrorCode.VERSION_TAGGED, artifact.artifactId() + ":v" + number + " is tagged " + tags + ".");
    }

    /** Runs before the name is released. If it fails, the name stays and the deregistration is repeated. */
    @EventListener
    void on(PeerEvent.Deregistered event) {
        removeAllOf(event.member().text());
    }

    /** Removes old tombstones of versions, and what requests that raced with a deregistration stored afterwards. */
    @Scheduled(initialDelay = SWEEP_EVERY_MILLIS, fixedDelay = SWEEP_EVERY_MILLIS)
    void sweep() {
        try {
            Set<String> members = new HashSet<>(artifacts.members());
            members.addAll(versions.members());
            members.addAll(writers.members());
            readers.all().forEach(list -> members.add(list.member()));
            Membership.ended(members, peers).forEach(this::removeAllOf);
            if (storeClock.agrees()) versions.expireTombstones(clock.instant());
        } catch (RuntimeException e) {
            LOG.debug("A sweep of artifacts failed and will be repeated", e);
        }
    }

    private void removeAllOf(String member) {
        artifacts.ofMember(member).forEach(artifact -> remove(artifact.artifactId(), member));
        versions.deleteAllOf(member);
        writers.deleteAllOf(member);
        readers.deleteAllOf(member);
    }
}
