package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.shared.Caller;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.data.util.Lazy;
import org.springframework.stereotype.Service;

/**
 * Decides who may see an artifact. To any other caller, a private artifact is answered exactly like a missing one. Nothing is cached,
 * so that a change applies at once on every tracker.
 */
@Service
public class ReadAccess {
    private final ReadersStore store;
    private final WritersStore writers;
    private final WriterKeys writerKeys;
    private final Peers peers;

    ReadAccess(ReadersStore store, WritersStore writers, WriterKeys writerKeys, Peers peers) {
        this.store = store;
        this.writers = writers;
        this.writerKeys = writerKeys;
        this.peers = peers;
    }

    public Audience audienceOf(ArtifactId id) {
        return audiencesOf(List.of(id)).apply(id);
    }

    /** Reads the audiences of several artifacts. If all are public, that takes one query. */
    public Function<ArtifactId, Audience> audiencesOf(Collection<ArtifactId> ids) {
        List<ReadersDocument> lists = store.findAll(ids);
        List<ArtifactId> privateIds =
                lists.stream().map(ReadersDocument::artifactId).toList();
        Map<PeerName, PeerInfo> owners = peers.findAll(
                privateIds.stream().map(ArtifactId::owner).distinct().toList());
        Map<String, WritersDocument> writersByKey = new HashMap<>();
        writers.findAll(privateIds).forEach(signed -> writersByKey.put(signed.id(), signed));
        Map<ArtifactId, Audience> audiences = new HashMap<>();
        for (ReadersDocument list : lists) {
            ArtifactId id = list.artifactId();
            PeerInfo owner = owners.get(id.owner());
            if (owner == null) audiences.put(id, new Audience(list, List.of()));
            else if (list.belongsTo(owner))
                audiences.put(
                        id,
                        new Audience(
                                list,
                                Optional.ofNullable(writersByKey.get(list.id()))
                                        .filter(signed -> signed.belongsTo(owner))
                                        .map(signed -> signed.inForce(owner))
                                        .orElse(List.of())));
        }
        return id -> audiences.getOrDefault(id, Audience.PUBLIC);
    }

    /** Filters the items of one list. The caller is looked up once, at the first private artifact. */
    public Predicate<Audience> filterFor(Caller caller) {
        Lazy<Optional<PeerInfo>> member = Lazy.of(() -> caller.peer().flatMap(peers::find));
        return audience -> !audience.isPrivate()
                || caller.operator()
                || member.get().filter(self -> isEntitled(self, audience)).isPresent();
    }

    boolean mayRead(Caller caller, Audience audience) {
        return filterFor(caller).test(audience);
    }

    /** Fails with {@code artifact-not-found} if the artifact is hidden from the caller. */
    public Audience requireVisible(Caller caller, ArtifactId id) {
        Audience audience = audienceOf(id);
        if (!mayRead(caller, audience)) throw NotFound.artifact(id);
        return audience;
    }

    /** Those of the members that the audience includes. */
    public Set<PeerName> readersAmong(Collection<PeerName> members, Audience audience) {
        if (!audience.isPrivate()) return Set.copyOf(members);
        return peers.findAll(members).values().stream()
                .filter(audience::includes)
                .map(PeerInfo::name)
                .collect(Collectors.toSet());
    }

    private boolean isEntitled(PeerInfo member, Audience audience) {
        return audience.includes(member)
                || writerKeys.provedBy(member).filter(audience::admitsWriterKey).isPresent();
    }
}
