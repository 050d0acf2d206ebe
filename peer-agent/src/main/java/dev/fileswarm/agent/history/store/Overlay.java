package dev.fileswarm.agent.history.store;

import dev.fileswarm.protocol.content.TreeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The changes that lead from a stored index to history's last version, which then has no index of its own. A sync's save thus writes only
 * its own paths.
 *
 * @param base the tree whose index is stored
 * @param changes oldest first; each has the {@link EntryText} that a version has given the paths which it changed
 */
@NullMarked
record Overlay(TreeId base, List<Map<String, String>> changes) {
    Overlay plus(Map<String, String> change) {
        return new Overlay(
                base, Stream.concat(changes.stream(), Stream.of(change)).toList());
    }

    long countPaths() {
        return changes.stream().mapToLong(Map::size).sum();
    }

    Map<String, String> merged() {
        Map<String, String> all = new HashMap<>();
        changes.forEach(all::putAll);
        return all;
    }
}
