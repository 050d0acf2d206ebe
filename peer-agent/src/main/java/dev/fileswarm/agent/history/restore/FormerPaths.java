package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.protocol.content.ContentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Finds where a path was before a version added it. History records no moves, so they are recognised by the contents that they keep. */
@NullMarked
final class FormerPaths {
    private FormerPaths() {}

    /** A file that was also edited is found through the other files of a folder that has moved with it. */
    static Optional<String> find(String path, List<EntryPair> changes) {
        Set<String> added = new HashSet<>();
        Set<String> removed = new HashSet<>();
        Map<ContentId, List<String>> removedByContent = new HashMap<>();
        for (EntryPair change : changes) {
            if (change.former() == null) added.add(change.any().path());
            if (change.next() != null) continue;
            removed.add(change.any().path());
            if (change.former() instanceof TreeEntry.File file && file.sizeBytes() > 0)
                removedByContent
                        .computeIfAbsent(file.content(), _ -> new ArrayList<>())
                        .add(file.path());
        }
        for (String moved = path; added.contains(moved); moved = TreePaths.parent(moved)) {
            String rest = path.substring(moved.length());
            Optional<String> former = sourceOf(moved, changes, removedByContent)
                    .map(source -> source + rest)
                    .filter(removed::contains);
            if (former.isPresent()) return former;
        }
        return Optional.empty();
    }

    /** The removed path that had most of the files which a new one has, each at the same place in it. */
    private static Optional<String> sourceOf(
            String target, List<EntryPair> changes, Map<ContentId, List<String>> removedByContent) {
        Map<String, Long> votes = new TreeMap<>();
        for (EntryPair change : changes) {
            if (!(change.next() instanceof TreeEntry.File file) || !TreePaths.isWithin(file.path(), target)) continue;
            String inner = file.path().substring(target.length());
            for (String source : removedByContent.getOrDefault(file.content(), List.of())) {
                if (source.endsWith(inner) && source.length() > inner.length())
                    votes.merge(source.substring(0, source.length() - inner.length()), 1L, Long::sum);
            }
        }
        return votes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
