package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.TagMove;
import dev.fileswarm.tracker.artifact.TagVersion;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.rollout.TagTargets;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.store.ChangeCounter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Decides which folders a caller may look into. A change applies at once: each request reads the caller, its blocks and the owners,
 * and the rest is reused only while the store's {@link ChangeCounter} shows no write to it. Thread-safe.
 */
@Component
class SearchScope {
    /** What a {@link Folder} is read from, apart from the machines, which each heartbeat writes. */
    private static final List<String> COLLECTIONS =
            List.of("artifacts", "versions", "readers", "writers", "rollouts", "listings");

    private final TagLookup tags;
    private final TagTargets targets;
    private final ReadAccess access;
    private final Blocks blocks;
    private final Peers peers;
    private final ListingStore store;
    private final @Nullable ChangeCounter counter;
    private volatile Snapshot last = new Snapshot(new Stamp(-1, Set.of()), Set.of(), List.of());

    /** What is the same for all callers. */
    private record Folder(String key, TagVersion version, ListingStore.@Nullable Head listing) {
        PeerInfo owner() {
            return version.tag().owner();
        }

        SharedFolder.@Nullable Source source() {
            return listing == null && !version.isChange() ? null : new SharedFolder.Source(version, listing);
        }

        Audience audience() {
            return version.tag().audience();
        }
    }

    /** An owner's artifacts end with its membership, and their writers with its key. */
    private record Owner(Membership membership, int keyChanges) {
        static Owner of(PeerInfo peer) {
            return new Owner(Membership.of(peer), peer.keyChanges().size());
        }
    }

    private record Stamp(long changes, Set<Owner> owners) {}

    /** The stamp is taken before the folders are read, so a concurrent write outdates it. So does an owner that it lacks. */
    private record Snapshot(Stamp stamp, Set<PeerName> owners, List<Folder> folders) {}

    SearchScope(
            TagLookup tags,
            TagTargets targets,
            ReadAccess access,
            Blocks blocks,
            Peers peers,
            ListingStore store,
            ObjectProvider<ChangeCounter> counter) {
        this.tags = tags;
        this.targets = targets;
        this.access = access;
        this.blocks = blocks;
        this.peers = peers;
        this.store = store;
        this.counter = counter.getIfAvailable();
    }

    /** The folders of one owner or of all, by key. */
    List<SharedFolder> all(Caller caller, @Nullable PeerName owner) {
        if (owner != null) return visible(caller, tags.ofOwners(List.of(owner)));
        if (counter == null) return visible(caller, tags.all());
        Snapshot snapshot = last;
        Map<PeerName, PeerInfo> owners = peers.findAll(snapshot.owners());
        Stamp stamp = new Stamp(
                COLLECTIONS.stream().mapToLong(counter::changesOf).sum(),
                owners.values().stream().map(Owner::of).collect(Collectors.toSet()));
        if (!stamp.equals(snapshot.stamp())) {
            List<Folder> folders = read(tags.all().stream()).toList();
            snapshot = new Snapshot(
                    stamp, folders.stream().map(folder -> folder.owner().name()).collect(Collectors.toSet()), folders);
            last = snapshot;
        }
        Predicate<Audience> mayRead = access.filterFor(caller);
        return asSeenBy(caller, snapshot.folders().stream().filter(folder -> mayRead.test(folder.audience())), owners);
    }

    SharedFolder one(Caller caller, ArtifactId id) {
        access.requireVisible(caller, id);
        return visible(caller, tags.ofArtifacts(List.of(id))).stream()
                .findFirst()
                .orElseThrow(() -> tags.notFound(new TagId(id, TagMove.LATEST)));
    }

    private List<SharedFolder> visible(Caller caller, List<CurrentTag> found) {
        Predicate<Audience> mayRead = access.filterFor(caller);
        return asSeenBy(caller, read(found.stream().filter(tag -> mayRead.test(tag.audience()))), Map.of());
    }

    private Stream<Folder> read(Stream<CurrentTag> found) {
        List<TagVersion> versions =
                targets.current(found.filter(tag -> tag.move().isLatest()).toList());
        Map<String, ListingStore.Head> listings = store.of(versions);
        return versions.stream()
                .map(version -> new Folder(
                        version.artifact().canonical(),
                        version,
                        listings.getOrDefault(
                                ListingStore.idOf(version, version.baseTree()),
                                listings.get(ListingStore.idOf(version, version.tree())))))
                .sorted(Comparator.comparing(Folder::key));
    }

    /** A blocked caller is not told of the block: the owner's folders seem to have no listings. */
    private List<SharedFolder> asSeenBy(Caller caller, Stream<Folder> folders, Map<PeerName, PeerInfo> currentOwners) {
        Sight sight = caller.peer().map(blocks::sightOf).orElse(Sight.EVERYTHING);
        return folders.map(folder -> new SharedFolder(
                        folder.version().artifact(),
                        folder.version().number(),
                        sight.see(currentOwners.getOrDefault(folder.owner().name(), folder.owner()))
                                .online(),
                        folder.audience().isPrivate(),
                        sight.isHidden(folder.owner()) ? null : folder.source()))
                .toList();
    }
}
