package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The files that a sync has lately deleted, so that many small deletions count like one large one. Pure.
 *
 * @param files a hash of the content of each, and of no more than one beyond the limit
 * @param sinceMillis the time of the first, since 1970
 */
record Deletions(List<Integer> files, long sinceMillis) {
    static final Deletions NONE = new Deletions(List.of(), 0);
    static final int MAX_FILES = 500;

    private static final Duration MEMORY = Duration.ofHours(1);

    /** The files that a push or an update drops. One whose content appears under another path has only moved. */
    static List<TreeEntry.File> droppedBy(Supplier<Stream<EntryPair>> changes) {
        Map<ContentId, Deque<TreeEntry.File>> removed = new LinkedHashMap<>();
        changes.get().forEach(pair -> {
            if (pair.former() instanceof TreeEntry.File file && !(pair.next() instanceof TreeEntry.File))
                removed.computeIfAbsent(file.content(), _ -> new ArrayDeque<>(1))
                        .add(file);
        });
        if (removed.isEmpty()) return List.of();
        changes.get().forEach(pair -> {
            Deque<TreeEntry.File> equal =
                    pair.next() instanceof TreeEntry.File file ? removed.get(file.content()) : null;
            if (equal != null) equal.poll();
        });
        return removed.values().stream().flatMap(Deque::stream).toList();
    }

    /** A file that has come back no longer counts, so switching between two branches of a repository does not add up. */
    Deletions after(Supplier<Stream<EntryPair>> changes, List<TreeEntry.File> dropped, long nowMillis) {
        Collection<Integer> gone = new ArrayList<>(nowMillis - sinceMillis > MEMORY.toMillis() ? List.of() : files);
        if (!gone.isEmpty())
            changes.get().forEach(pair -> {
                if (pair.former() == null && pair.next() instanceof TreeEntry.File file) gone.remove(hashOf(file));
            });
        long since = gone.isEmpty() ? nowMillis : sinceMillis;
        dropped.stream()
                .limit(Math.max(0, MAX_FILES + 1 - gone.size()))
                .map(Deletions::hashOf)
                .forEach(gone::add);
        return gone.isEmpty() ? NONE : new Deletions(List.copyOf(gone), since);
    }

    private static Integer hashOf(TreeEntry.File file) {
        return file.content().toString().hashCode();
    }

    /**
     * Says why dropping these files, which this object counts already, needs a person's confirmation.
     *
     * @param budgetBytes the least that history is expected to keep for longer than a day
     * @param where such as "on every machine"
     */
    Optional<String> objectionTo(List<TreeEntry.File> dropped, long budgetBytes, String where) {
        if (dropped.isEmpty()) return Optional.empty();
        if (files.size() > MAX_FILES)
            return Optional.of("would delete " + Count.of(dropped.size(), "file") + " " + where + ", and over "
                    + MAX_FILES + " within an hour");
        if (dropped.stream().mapToLong(TreeEntry.File::sizeBytes).sum() <= budgetBytes) return Optional.empty();
        TreeEntry.File largest = Collections.max(dropped, Comparator.comparingLong(TreeEntry.File::sizeBytes));
        return Optional.of("would delete more " + where + " than history is sure to keep beyond a day, such as "
                + TreePaths.quote(largest.path()));
    }
}
