package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ArtifactId;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.TagMove;
import dev.fileswarm.tracker.artifact.TagVersion;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.rollout.TagTargets;
import dev.fileswarm.tracker.shared.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Decides which folders a caller may look into. Nothing is cached, so that a change applies at once on every tracker. */
@Component
class SearchScope {
    private final TagLookup tags;
    private final TagTargets targets;
    private final ReadAccess access;
    private final Blocks blocks;
    private final ListingStore store;

    SearchScope(TagLookup tags, TagTargets targets, ReadAccess access, Blocks blocks, ListingStore store) {
        this.tags = tags;
        this.targets = targets;
        this.access = access;
        this.blocks = blocks;
        this.store = store;
    }

    /** The folders of one owner or of all, by key. */
    List<SharedFolder> all(Caller caller, @Nullable PeerName owner) {
        return visible(caller, owner == null ? tags.all() : tags.ofOwners(List.of(owner)));
    }

    SharedFolder one(Caller caller, ArtifactId id) {
        access.requireVisible(caller, id);
        return visible(caller, tags.ofArtifacts(List.of(id))).stream()
                .findFirst()
                .orElseThrow(() -> tags.notFound(new TagId(id, TagMove.LATEST)));
    }

    /** A blocked caller is not told of the block: the owner's folders seem to have no listings. */
    private List<SharedFolder> visible(Caller caller, List<CurrentTag> found) {
        Predicate<Audience> mayRead = access.filterFor(caller);
        Sight sight = caller.peer().map(blocks::sightOf).orElse(Sight.EVERYTHING);
        List<TagVersion> versions = targets.current(found.stream()
                .filter(tag -> tag.move().isLatest() && mayRead.test(tag.audience()))
                .toList());
        Map<String, ListingStore.Head> listings = store.of(versions.stream()
                .filter(version -> !sight.isHidden(version.tag().owner()))
                .toList());
        return versions.stream()
                .map(version -> new SharedFolder(
                        version.artifact(),
                        version.number(),
                        sight.see(version.tag().owner()).online(),
                        version.tag().audience().isPrivate(),
                        listings.get(ListingStore.idOf(version))))
                .sorted(Comparator.comparing(SharedFolder::key))
                .toList();
    }
}
