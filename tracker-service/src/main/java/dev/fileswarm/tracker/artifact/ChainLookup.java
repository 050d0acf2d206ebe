package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Reads chains of changes for other packages. The caller decides who may see them. */
@Service
public class ChainLookup {
    private final VersionStore versions;

    /**
     * A version of a chain.
     *
     * @param changeBytes 0 for the version with a body at which the chain begins
     * @param parentCheckpoint the tree id of the parent's index, if the parent is a checkpoint
     */
    public record Link(
            long number,
            String tree,
            long files,
            long changeBytes,
            @Nullable String parentCheckpoint) {}

    ChainLookup(VersionStore versions) {
        this.versions = versions;
    }

    /** A version of the tag's artifact and its ancestors, newest first. They end at the lowest number, or where the chain is pruned. */
    public List<Link> ancestry(CurrentTag tag, long newest, long lowest) {
        Map<Long, VersionDocument> changes = byNumber(versions.changes(tag.id().artifact(), lowest - 1, newest));
        List<Link> links = new ArrayList<>();
        for (Long number = newest; number != null && number >= lowest; ) {
            VersionDocument version = changes.containsKey(number)
                    ? changes.get(number)
                    : versions.find(tag.id().artifact(), number).orElse(null);
            if (version == null || !version.member().equals(tag.artifact().member())) break;
            StoredChange change = version.change();
            String checkpoint = change != null && change.depth() == 1 ? change.checkpointTree() : null;
            links.add(new Link(number, version.tree(), version.files(), version.changeBytes(), checkpoint));
            number = change == null ? null : version.tag().parent();
        }
        return links;
    }

    /** Passes on the links' changes, in the same order. Returns false if the reader does, or if a change has been pruned meanwhile. */
    public boolean read(CurrentTag tag, List<Link> links, Predicate<Change> reader) {
        for (int start = 0; start < links.size(); ) {
            List<Link> batch = firstBatch(links.subList(start, links.size()));
            Map<Long, VersionDocument> found = byNumber(versions.withChanges(batch.stream()
                    .map(link -> ArtifactIds.versionKey(tag.id().artifact(), link.number()))
                    .toList()));
            for (Link link : batch) {
                VersionDocument version = found.get(link.number());
                if (version == null
                        || version.change() == null
                        || !version.tree().equals(link.tree())) return false;
                if (!reader.test(ChangeFormat.decode(
                        Objects.requireNonNull(version.change().bytes())))) return false;
            }
            start += batch.size();
        }
        return true;
    }

    /** A batch takes no more memory than the largest change. */
    private static List<Link> firstBatch(List<Link> links) {
        int count = 1;
        for (long bytes = links.getFirst().changeBytes(); count < links.size(); count++) {
            bytes += links.get(count).changeBytes();
            if (bytes > ChangeFormat.MAX_BYTES) break;
        }
        return links.subList(0, count);
    }

    private static Map<Long, VersionDocument> byNumber(List<VersionDocument> found) {
        return found.stream().collect(Collectors.toMap(VersionDocument::number, version -> version));
    }
}
