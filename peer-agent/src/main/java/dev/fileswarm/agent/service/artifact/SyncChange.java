package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One push or update of a synced folder, as its status lists it.
 *
 * @param by the machines that have pushed the versions; empty for a rollback
 * @param paths the first of the added, changed and removed files
 */
@NullMarked
public record SyncChange(
        long version, List<String> by, Instant time, long added, long changed, long removed, List<String> paths) {
    private static final int MAX_PATHS = 3;

    /** A moved file counts as added and removed. */
    public static SyncChange of(long version, List<String> by, Instant time, List<Edit> edits) {
        Map<Integer, List<String>> files = edits.stream()
                .filter(edit -> edit.former() instanceof PathEntry.File || edit.next() instanceof PathEntry.File)
                .collect(Collectors.groupingBy(Edit::addedFiles, Collectors.mapping(Edit::path, Collectors.toList())));
        List<String> added = files.getOrDefault(1, List.of());
        List<String> changed = files.getOrDefault(0, List.of());
        List<String> removed = files.getOrDefault(-1, List.of());
        List<String> paths = Stream.of(changed, added, removed)
                .flatMap(List::stream)
                .limit(MAX_PATHS)
                .toList();
        return new SyncChange(version, by, time, added.size(), changed.size(), removed.size(), paths);
    }

    /** Such as {@code ben changed "draft.md" in v7}. */
    public String summary() {
        long count = added + changed + removed;
        String verb = count == added ? " added " : count == removed ? " deleted " : " changed ";
        String files = new PathList(count, paths).names()
                + (removed > 0 && removed < count ? " (" + removed + " deleted or renamed)" : "");
        return by.isEmpty()
                ? "a rollback in v" + version + verb + files
                : String.join(", ", by) + verb + files + " in v" + version;
    }
}
