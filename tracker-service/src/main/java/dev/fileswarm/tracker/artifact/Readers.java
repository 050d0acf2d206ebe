package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.ReadersVersion;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Changes lists of readers, and starts a new epoch whenever a member loses access. */
@Component
class Readers {
    static final int MAX_ENTRIES = 200;

    private final ReadersStore store;
    private final ReadAccess access;
    private final Peers peers;
    private final ReadersVersion version;
    private final Limits limits;
    private final AuditLog audit;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    Readers(
            ReadersStore store,
            ReadAccess access,
            Peers peers,
            ReadersVersion version,
            Limits limits,
            AuditLog audit,
            ApplicationEventPublisher events,
            Clock clock) {
        this.store = store;
        this.access = access;
        this.peers = peers;
        this.version = version;
        this.limits = limits;
        this.audit = audit;
        this.events = events;
        this.clock = clock;
    }

    /** A name that is already listed keeps its key, so that a routine push admits no later holder of the name. */
    ReadersDocument replace(PeerInfo owner, ArtifactId id, List<String> names) {
        return edit(
                owner,
                id,
                listed -> names.stream()
                        .map(name -> listed.stream()
                                .filter(reader -> reader.isNamed(name))
                                .findFirst()
                                .orElseGet(() -> resolve(name))));
    }

    /** Lists a name with the key that it has now. */
    ReadersDocument add(PeerInfo owner, ArtifactId id, String name) {
        Reader added = resolve(name);
        return edit(owner, id, listed -> Stream.concat(without(listed, name), Stream.of(added)));
    }

    /** Unless only the entry is meant, refuses a removal that would leave the member its access. */
    ReadersDocument remove(PeerInfo owner, ArtifactId id, String name, boolean entryOnly) {
        Audience audience = access.audienceOf(id);
        if (!audience.isPrivate()) throw NotFound.readers(id);
        Optional<PeerInfo> member =
                entryOnly || name.startsWith("@") ? Optional.empty() : peers.find(new PeerName(name));
        List<String> others = member.map(audience::otherAccessOf).orElse(List.of());
        if (!others.isEmpty())
            throw new ProblemException(
                    ErrorCode.STILL_ADMITTED,
                    "'" + name + "' would still read " + id + " through " + String.join(" and ", others)
                            + ". End that access first, or add entryOnly=true to remove only the entry.");
        return edit(owner, id, listed -> without(listed, name));
    }

    /** Tells publishers that the current access is intended, whatever they have seen before. */
    ReadersDocument confirm(PeerInfo owner, ArtifactId id) {
        while (true) {
            ReadersDocument stored =
                    store.find(id).filter(list -> list.belongsTo(owner)).orElseThrow(() -> NotFound.readers(id));
            ReadersDocument confirmed = stored.confirmed(clock.instant());
            if (!store.replace(stored, confirmed)) continue;
            audit.record(AuditAction.READERS, id.toString(), "(confirmed)");
            announce(id);
            return confirmed;
        }
    }

    /** Voids all grants for an artifact. The remaining readers fetch new ones. */
    void startEpoch(ArtifactId id) {
        for (Optional<ReadersDocument> read = store.find(id); read.isPresent(); read = store.find(id)) {
            if (!store.replace(read.get(), read.get().withNewEpoch(clock.instant()))) continue;
            announce(id);
            return;
        }
    }

    /** Voids the grants for all of an owner's artifacts. */
    void startEpochs(PeerInfo owner) {
        store.allOf(Membership.of(owner).text()).forEach(list -> startEpoch(list.artifactId()));
    }

    /** The former groups are not known, so each list with a group that now excludes the member gets a new epoch. */
    @EventListener
    void on(PeerEvent.GroupsChanged event) {
        Optional<PeerInfo> member = peers.find(event.name());
        for (ReadersDocument list : store.all()) {
            if (list.readers().stream().noneMatch(Reader::isGroup)) continue;
            if (member.filter(access.audienceOf(list.artifactId())::includes).isPresent()) announce(list.artifactId());
            else startEpoch(list.artifactId());
        }
    }

    /** A removed member's credential and grants would otherwise work for up to a day. */
    @EventListener
    void on(PeerEvent.Deregistered event) {
        startEpochsOf(event.name());
    }

    /** The epoch lets publishers notice a restore that lifts the ban. */
    @EventListener
    void on(PeerEvent.Banned event) {
        if (peers.find(event.name()).isPresent()) startEpochsOf(event.name());
    }

    private void startEpochsOf(PeerName name) {
        List<ArtifactId> ids =
                store.all().stream().map(ReadersDocument::artifactId).toList();
        if (ids.isEmpty()) return;
        Optional<PeerInfo> member = peers.find(name);
        Function<ArtifactId, Audience> audiences = access.audiencesOf(ids);
        ids.stream()
                .filter(id -> member.map(audiences.apply(id)::includes).orElse(true))
                .forEach(this::startEpoch);
    }

    private ReadersDocument edit(PeerInfo owner, ArtifactId id, Function<List<Reader>, Stream<Reader>> change) {
        while (true) {
            ReadersDocument stored = store.find(id).orElse(null);
            ReadersDocument current =
                    stored != null && stored.belongsTo(owner) ? stored : ReadersDocument.empty(owner, id);
            boolean isNew = !current.equals(stored);
            List<Reader> next = change.apply(current.readers())
                    .distinct()
                    .sorted(Comparator.comparing(Reader::name))
                    .toList();
            if (next.size() > MAX_ENTRIES)
                throw ProblemException.invalid("readers", "must have at most " + MAX_ENTRIES + " entries; use a group");
            if (!isNew && next.equals(current.readers())) {
                version.change(); // the request may repeat one that was interrupted after its write
                return current;
            }
            limits.require(
                    Quota.ARTIFACTS_PER_PEER,
                    id.owner().lowerCase(),
                    isNew ? 1 : 0,
                    () -> store.countOf(current.member()));
            ReadersDocument changed = current.withReaders(next, clock.instant());
            if (!store.replace(stored, changed)) continue;
            audit.record(
                    AuditAction.READERS,
                    id.toString(),
                    next.isEmpty() ? "none" : next.stream().map(Reader::name).collect(Collectors.joining(", ")));
            announce(id);
            return changed;
        }
    }

    private void announce(ArtifactId id) {
        version.change();
        events.publishEvent(new ReadersChanged(id));
    }

    private Reader resolve(String name) {
        if (name.startsWith("@")) return new Reader(name, null);
        PeerInfo member = peers.find(new PeerName(name))
                .orElseThrow(() -> ProblemException.unknownPeer(
                        name, "No machine is named '" + name + "'. For a group, write @" + name + "."));
        if (!member.hasKey())
            throw new ProblemException(
                    ErrorCode.NO_KEY, "'" + member.name() + "' has no key, and so cannot be a reader.");
        return new Reader(member.name().value(), member.key());
    }

    private static Stream<Reader> without(List<Reader> listed, String name) {
        return listed.stream().filter(reader -> !reader.isNamed(name));
    }
}
