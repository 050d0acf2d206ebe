package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.listing.InvalidListingException;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.TagVersion;
import dev.fileswarm.tracker.artifact.VersionsRemoved;
import dev.fileswarm.tracker.artifact.WriteAccess;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.rollout.TagTargets;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;

/** Accepts the listings that a search may need, and removes the others. */
@Service
class Listings {
    /** How many rollbacks in a row find their listing without the publisher's help. */
    private static final int ROLLBACKS = 3;

    private final ListingStore store;
    private final TagLookup tags;
    private final TagTargets targets;
    private final WriteAccess access;
    private final Limits limits;
    private final ChangeOverlay overlay;

    Listings(
            ListingStore store,
            TagLookup tags,
            TagTargets targets,
            WriteAccess access,
            Limits limits,
            ChangeOverlay overlay) {
        this.store = store;
        this.tags = tags;
        this.targets = targets;
        this.access = access;
        this.limits = limits;
        this.overlay = overlay;
    }

    @Schema(
            name = "MissingListing",
            requiredProperties = {"owner", "name", "tree"})
    record Missing(String owner, String name, String tree) {
        String key() {
            return name + "/" + tree;
        }
    }

    /** Takes either the encoded listing, or the tree of the version whose listing is to be copied. */
    void put(Caller caller, ArtifactId id, String tree, @Nullable String encoded, @Nullable String copyOf) {
        if ((encoded == null) == (copyOf == null))
            throw ProblemException.invalid("listing", "must be given, or else copyOf, but not both");
        access.requireWriter(caller, id);
        limits.take(
                Rate.PUBLISHES_PER_PEER,
                "listing " + caller.peer().orElseThrow().lowerCase());
        List<ListingStore.Head> stored = store.ofArtifact(id);
        byte[] packed = copyOf == null ? requireValid(Objects.requireNonNull(encoded)) : read(stored, copyOf);
        List<TagVersion> needed = needed(tags.ofArtifacts(List.of(id)));
        Set<String> storedIds = idsOf(stored);
        Set<String> useful = prune(storedIds, needed);
        TagVersion version = needed.stream()
                .filter(one -> useful.contains(ListingStore.idOf(one, tree)))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ErrorCode.VERSION_NOT_FOUND,
                        id + " has no tagged or recent version with this tree. Publish or tag the version first."));
        // A checkpoint's listing takes the place of the one before, also in the quota.
        String added = ListingStore.idOf(version, tree);
        storedIds.add(added);
        Set<String> replaced = new HashSet<>(storedIds);
        replaced.removeAll(useful(storedIds, needed));
        replaced.add(added);
        long usedBytes = bytesBeside(id.owner(), replaced);
        if (limits.isNear(Quota.LISTING_BYTES_PER_PEER, usedBytes + packed.length)) {
            pruneOwner(id.owner());
            usedBytes = bytesBeside(id.owner(), replaced);
        }
        if (limits.admit(Quota.LISTING_BYTES_PER_PEER, id.owner().value(), packed.length, usedBytes) < packed.length)
            throw limits.exceeded(Quota.LISTING_BYTES_PER_PEER);
        store.put(version, tree, packed, /* isCopy= */ copyOf != null);
        replaced.stream().filter(former -> !former.equals(added)).forEach(store::delete);
    }

    private byte[] read(List<ListingStore.Head> stored, String tree) {
        return stored.stream()
                .filter(head -> head.isOf(tree))
                .findFirst()
                .flatMap(store::read)
                .orElseThrow(() -> new ProblemException(
                        ErrorCode.LISTING_NOT_FOUND, "The tree in copyOf has no listing. Send the listing itself."));
    }

    /** The listings that the caller could add to an owner's artifacts. */
    Page<Missing> missing(Caller caller, @Nullable PeerName owner, @Nullable String after, int limit) {
        String previous = Objects.requireNonNullElse(Cursor.MISSING_LISTINGS.key(after), "");
        List<PeerName> owners = owner == null ? caller.peer().stream().toList() : List.of(owner);
        List<CurrentTag> current = tags.ofOwners(owners);
        List<TagVersion> wanted = tagged(current);
        Map<String, ListingStore.Head> stored = new HashMap<>(store.of(wanted));
        if (stored.values().stream().anyMatch(ListingStore.Head::isCopy)) {
            for (TagVersion searched : targets.current(current))
                stored.computeIfPresent(
                        ListingStore.idOf(searched, searched.baseTree()), (_, head) -> head.isCopy() ? null : head);
        }
        List<Missing> missing = wanted.stream()
                .filter(version -> !stored.containsKey(ListingStore.idOf(version, version.baseTree())))
                .filter(version -> caller.is(version.artifact().owner()) || access.mayWrite(caller, version.artifact()))
                // A member of a sync has the index of the checkpoint, and a machine that has pushed a change has that
                // of the change.
                .flatMap(version -> Stream.of(version.baseTree(), version.tree())
                        .filter(tree -> !stored.containsKey(ListingStore.idOf(version, tree)))
                        .map(tree -> new Missing(
                                version.artifact().owner().value(),
                                version.artifact().name().value(),
                                tree)))
                .filter(one -> one.key().compareTo(previous) > 0)
                .distinct()
                .sorted(Comparator.comparing(Missing::key))
                .toList();
        return Page.cut(missing, limit, one -> Cursor.MISSING_LISTINGS.behind(one.key()));
    }

    /** Does not wait for the sweep, because a backup would keep the removed paths. */
    @EventListener
    void on(VersionsRemoved removed) {
        prune(idsOf(store.ofArtifact(removed.id())), needed(tags.ofArtifacts(List.of(removed.id()))));
    }

    void pruneOwner(PeerName owner) {
        prune(idsOf(store.ofOwner(owner)), needed(tags.ofOwners(List.of(owner))));
    }

    /** Returns the ids of the useful listings. Read the listings before the tags, so that a concurrent push loses none. */
    private Set<String> prune(Set<String> storedIds, List<TagVersion> needed) {
        Set<String> kept = useful(storedIds, needed);
        storedIds.stream().filter(id -> !kept.contains(id)).forEach(store::delete);
        return kept;
    }

    private Set<String> useful(Set<String> storedIds, List<TagVersion> needed) {
        return needed.stream()
                .flatMap(version ->
                        overlay
                                .usefulTrees(version, tree -> storedIds.contains(ListingStore.idOf(version, tree)))
                                .stream()
                                .map(tree -> ListingStore.idOf(version, tree)))
                .collect(Collectors.toSet());
    }

    /** The versions that a search may come to look into. */
    private List<TagVersion> needed(List<CurrentTag> current) {
        List<TagVersion> needed = new ArrayList<>(tagged(current));
        needed.addAll(targets.lastGood(
                current.stream()
                        .filter(tag -> tag.move().isLatest() && !tag.move().isChained())
                        .toList(),
                ROLLBACKS));
        return needed;
    }

    /** A tag that has a chain never returns to its previous version. */
    private List<TagVersion> tagged(List<CurrentTag> current) {
        return targets.currentAndPrevious(current).stream()
                .filter(version -> !version.tag().move().isChained()
                        || version.number() == version.tag().move().number())
                .toList();
    }

    private static Set<String> idsOf(List<ListingStore.Head> stored) {
        return stored.stream().map(ListingStore.Head::id).collect(Collectors.toCollection(HashSet::new));
    }

    private long bytesBeside(PeerName owner, Set<String> replaced) {
        return store.ofOwner(owner).stream()
                .filter(head -> !replaced.contains(head.id()))
                .mapToLong(ListingStore.Head::packedBytes)
                .sum();
    }

    private static byte[] requireValid(String encoded) {
        try {
            byte[] packed = Base64.getUrlDecoder().decode(encoded);
            ListingFormat.unpack(packed, _ -> {});
            return packed;
        } catch (InvalidListingException e) {
            if (!e.isTooLarge()) throw ProblemException.invalid("listing", e.getMessage());
            throw new ProblemException(
                    ErrorCode.TOO_LARGE,
                    "The listing " + e.getMessage() + ". Push the folder in parts to make it searchable.");
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid("listing", "must be base64url");
        }
    }
}
