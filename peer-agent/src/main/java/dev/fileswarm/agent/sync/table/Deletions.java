package dev.fileswarm.agent.sync.table;

import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The files that have lately been deleted, so that many small deletions count like one large one.
 *
 * @param files a hash of the content of each, and of no more than one beyond the limit
 * @param sinceMillis the time of the first, since 1970
 */
@NullMarked
public record Deletions(List<Integer> files, long sinceMillis) {
    public static final Deletions NONE = new Deletions(List.of(), 0);

    private static final Duration MEMORY = Duration.ofHours(1);

    /**
     * How much may be deleted without a person's confirmation.
     *
     * @param files within an hour
     * @param bytes at once. History is expected to keep so much for longer than a day
     */
    public record Limits(int files, long bytes) {}

    /** The files that these edits delete. One whose content appears under another path has only moved. */
    public static List<Edit> droppedBy(Collection<Edit> edits) {
        Map<ContentId, Deque<Edit>> removed = new LinkedHashMap<>();
        for (Edit edit : edits) {
            if (edit.addedFiles() < 0 && edit.former() instanceof PathEntry.File file)
                removed.computeIfAbsent(file.content(), _ -> new ArrayDeque<>(1))
                        .add(edit);
        }
        for (Edit edit : edits) {
            Deque<Edit> equal = edit.next() instanceof PathEntry.File file ? removed.get(file.content()) : null;
            if (equal != null) equal.poll();
        }
        return removed.values().stream().flatMap(Deque::stream).toList();
    }

    /** A file that has come back no longer counts, so switching between two branches of a repository does not add up. */
    public Deletions after(Collection<Edit> edits, Limits limits, long nowMillis) {
        Collection<Integer> gone = new ArrayList<>(nowMillis - sinceMillis > MEMORY.toMillis() ? List.of() : files);
        for (Edit edit : edits) {
            if (edit.addedFiles() > 0 && edit.movedFrom() == null) gone.remove(hashOf(edit.next()));
        }
        long since = gone.isEmpty() ? nowMillis : sinceMillis;
        droppedBy(edits).stream()
                .limit(Math.max(0, limits.files() + 1 - gone.size()))
                .forEach(edit -> gone.add(hashOf(edit.former())));
        return gone.isEmpty() ? NONE : new Deletions(List.copyOf(gone), since);
    }

    /** Whether a folder that has this many files has none after these edits. */
    public static boolean isEmptiedBy(Collection<Edit> edits, long filesBefore) {
        return filesBefore + edits.stream().mapToLong(Edit::addedFiles).sum() == 0;
    }

    /** Whether these edits need a confirmation. Whether they leave no file is asked only if they delete one. */
    public boolean isExceededBy(Collection<Edit> edits, BooleanSupplier leavesNoFile, Limits limits, long nowMillis) {
        List<Edit> dropped = droppedBy(edits);
        if (dropped.isEmpty()) return false;
        return after(edits, limits, nowMillis).files.size() > limits.files()
                || dropped.stream().mapToLong(edit -> -edit.addedBytes()).sum() > limits.bytes()
                || leavesNoFile.getAsBoolean();
    }

    private static Integer hashOf(@Nullable PathEntry entry) {
        return entry instanceof PathEntry.File file ? file.content().toString().hashCode() : 0;
    }
}
