package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One push or update of a synced folder, as its status lists it.
 *
 * @param by the machines that have pushed the versions; empty for a rollback
 * @param moved how many files were moved or renamed; each also counts as added and as removed
 * @param paths the first of the files, in this order: changed, added, deleted, the new paths of moved ones, and their former paths
 */
@NullMarked
public record SyncChange(
        long version,
        List<String> by,
        Instant time,
        long added,
        long changed,
        long removed,
        Long moved,
        List<String> paths) {
    private static final int MAX_PATHS = 3;

    /** Earlier releases have stored changes without {@code moved}. */
    public SyncChange {
        moved = Objects.requireNonNullElse(moved, 0L);
    }

    public static SyncChange of(long version, List<String> by, Instant time, List<Edit> edits) {
        List<String> changed = new ArrayList<>();
        List<String> added = new ArrayList<>();
        Set<String> deleted = edits.stream()
                .filter(edit -> edit.addedFiles() < 0)
                .map(Edit::path)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        List<String> movedTo = new ArrayList<>();
        List<String> movedFrom = new ArrayList<>();
        for (Edit edit : edits) {
            if (!(edit.next() instanceof PathEntry.File)) continue;
            String origin = edit.movedFrom();
            if (edit.addedFiles() == 0) {
                changed.add(edit.path());
            } else if (origin != null && deleted.remove(origin)) {
                movedTo.add(edit.path());
                movedFrom.add(origin);
            } else {
                added.add(edit.path());
            }
        }
        List<String> paths = Stream.of(changed, added, deleted, movedTo, movedFrom)
                .flatMap(Collection::stream)
                .limit(MAX_PATHS)
                .toList();
        long moved = movedTo.size();
        return new SyncChange(
                version, by, time, added.size() + moved, changed.size(), deleted.size() + moved, moved, paths);
    }

    /** Such as {@code ben changed "draft.md", and deleted "notes.txt" in v7}. */
    public String summary() {
        List<String> clauses = new ArrayList<>();
        int first = 0;
        for (Map.Entry<String, Long> verb : List.of(
                Map.entry("changed", changed),
                Map.entry("added", added - moved),
                Map.entry("deleted", removed - moved),
                Map.entry("moved", moved))) {
            long count = verb.getValue();
            if (count == 0) continue;
            List<String> named = paths.stream().skip(first).limit(count).toList();
            first += named.size();
            clauses.add(verb.getKey() + " "
                    + (named.isEmpty() ? Count.of(count, "file") : new PathList(count, named).names()));
        }
        String deeds = String.join(", and ", clauses);
        return by.isEmpty()
                ? "a rollback in v" + version + " " + deeds
                : String.join(", ", by) + " " + deeds + " in v" + version;
    }
}
