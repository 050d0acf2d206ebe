package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import java.time.Instant;
import java.util.List;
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

    public static SyncChange of(long version, List<String> by, Instant time, TreeChanges files) {
        List<String> paths = Stream.of(files.changed(), files.added(), files.removed())
                .flatMap(list -> list.paths().stream())
                .limit(MAX_PATHS)
                .toList();
        return new SyncChange(
                version,
                by,
                time,
                files.added().count(),
                files.changed().count(),
                files.removed().count(),
                paths);
    }

    /** Such as {@code ben changed "draft.md" in v7}. */
    public String summary() {
        long count = added + changed + removed;
        String verb = count == added ? " added " : count == removed ? " deleted " : " changed ";
        String files = new PathList(count, paths).names()
                + (removed > 0 && removed < count ? " (" + removed + " deleted or renamed)" : "");
        return by.isEmpty()
                ? "a rollback to v" + version + verb + files
                : String.join(", ", by) + verb + files + " in v" + version;
    }
}
