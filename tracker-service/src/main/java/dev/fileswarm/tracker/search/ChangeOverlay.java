package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.tracker.artifact.ChainLookup;
import dev.fileswarm.tracker.artifact.ChainLookup.Link;
import dev.fileswarm.tracker.artifact.TagVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Derives the files of a version that is a change: it lays the chain's changes over the listing of an earlier version. That is the listing of
 * the version's checkpoint. Until a member has sent it, the nearest earlier listing serves, or a version without files.
 */
@Component
class ChangeOverlay {
    /** Bounds the memory for edits that the index has yet to take. */
    private static final int MAX_PENDING_EDITS = 50_000;

    private final ChainLookup chains;
    private final ListingStore store;

    /** The index of one version. */
    record Indexed(long number, String tree, PathIndex index) {}

    /** A tree from which these changes, newest first, lead to a version. */
    private record Base(String tree, boolean isEmpty, List<Link> changes) {}

    ChangeOverlay(ChainLookup chains, ListingStore store) {
        this.chains = chains;
        this.store = store;
    }

    /** The trees whose listings are worth having for a version: the one that serves now, and all better ones. */
    List<String> usefulTrees(TagVersion version, Predicate<String> isListed) {
        List<String> trees = new ArrayList<>(List.of(version.baseTree()));
        if (!version.isChange() || isListed.test(version.baseTree())) return trees;
        for (Base base : basesOf(version)) {
            trees.add(base.tree());
            if (isListed.test(base.tree())) break;
        }
        return trees;
    }

    /** Nearest first. */
    private List<Base> basesOf(TagVersion version) {
        List<Link> links = chains.ancestry(version.tag(), version.number(), 1);
        List<Base> bases = new ArrayList<>();
        for (int count = 0; count < links.size(); count++) {
            Link link = links.get(count);
            bases.add(new Base(link.tree(), link.files() == 0, links.subList(0, count)));
            if (link.parentCheckpoint() != null)
                bases.add(new Base(link.parentCheckpoint(), /* isEmpty= */ false, links.subList(0, count + 1)));
        }
        return bases;
    }

    /** Indexes a change's version from the store. Empty if no listing leads to it, or if the index would take more than {@code roomBytes}. */
    Optional<PathIndex> build(TagVersion version, long roomBytes) {
        Map<String, ListingStore.Head> stored = store.ofArtifact(version.artifact()).stream()
                .collect(Collectors.toMap(ListingStore.Head::id, head -> head));
        Function<Base, ListingStore.@Nullable Head> listingOf =
                base -> stored.get(ListingStore.idOf(version, base.tree()));
        Base base = basesOf(version).stream()
                .filter(one -> one.isEmpty() || listingOf.apply(one) != null)
                .findFirst()
                .orElse(null);
        if (base == null) return Optional.empty();
        ListingStore.Head listing = listingOf.apply(base);
        byte[] packed = listing == null
                ? ListingFormat.pack(Collections.emptyIterator())
                : store.read(listing).orElseThrow();
        return PathIndex.build(version.artifact().toString(), packed, roomBytes)
                .flatMap(index -> lay(index, version, base.changes().reversed(), Edit::next, roomBytes));
    }

    /**
     * Takes an index to a later or an earlier version, at the cost of the changes between them. Empty if no stored changes connect the two, or
     * if the index would grow by more than {@code roomBytes}.
     */
    Optional<PathIndex> move(Indexed from, TagVersion to, long roomBytes) {
        boolean isForward = from.number() < to.number();
        List<Link> links =
                chains.ancestry(to.tag(), Math.max(from.number(), to.number()), Math.min(from.number(), to.number()));
        List<Link> way = isForward ? links.reversed() : links;
        if (way.isEmpty()
                || !way.getFirst().tree().equals(from.tree())
                || !way.getLast().tree().equals(to.tree())) return Optional.empty();
        List<Link> changes = links.subList(0, links.size() - 1);
        long maxBytes = from.index().memoryBytes() + Math.max(0, roomBytes);
        return isForward
                ? lay(from.index(), to, changes.reversed(), Edit::next, maxBytes)
                : lay(from.index(), to, changes, Edit::former, maxBytes);
    }

    private Optional<PathIndex> lay(
            PathIndex start,
            TagVersion version,
            List<Link> changes,
            Function<Edit, @Nullable PathEntry> side,
            long maxBytes) {
        Draft draft = new Draft(start, maxBytes);
        boolean isComplete = chains.read(
                version.tag(),
                changes,
                change -> change.edits().stream().allMatch(edit -> draft.put(edit.path(), side.apply(edit))));
        return isComplete && draft.flush() ? Optional.of(draft.index) : Optional.empty();
    }

    /** An index with pending edits. Its methods return whether it still has room. */
    private static final class Draft {
        private final NavigableMap<String, Long> sizes = new TreeMap<>(PathRules::compare);
        private final long maxBytes;
        private PathIndex index;

        Draft(PathIndex index, long maxBytes) {
            this.index = index;
            this.maxBytes = maxBytes;
        }

        boolean put(String path, @Nullable PathEntry entry) {
            sizes.put(path, entry instanceof PathEntry.File ? PathEntry.sizeOf(entry) : Segment.ABSENT);
            return sizes.size() < MAX_PENDING_EDITS || flush();
        }

        boolean flush() {
            index = index.with(sizes);
            sizes.clear();
            return index.memoryBytes() <= maxBytes;
        }
    }
}
