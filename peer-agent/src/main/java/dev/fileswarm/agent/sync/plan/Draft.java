package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The edits of the next change. They always apply to the table's heads, and fit into one change. */
@NullMarked
final class Draft {
    private final PathTable table;
    private final NavigableMap<String, Edit> edits = new TreeMap<>(TreePaths::compare);
    private long sizeBytes;
    private boolean isFull;

    Draft(PathTable table) {
        this.table = table;
    }

    boolean isEmpty() {
        return edits.isEmpty();
    }

    List<Edit> edits() {
        return List.copyOf(edits.values());
    }

    /** Gives a path an entry, and returns false if it has that already, or if that has to wait for another path or another change. */
    boolean set(PathRow row, @Nullable PathEntry next) {
        if (row.head().has(next)) return false;
        List<Edit> wanted = new ArrayList<>();
        if (next != null && !addFoldersAbove(row.path(), wanted)) return false;
        if (edits.containsKey(row.path())) return true; // a folder, which a path in it has added
        Edit edit = new Edit(row.path(), row.head().entry(), next);
        if (edit.dropsFolder() && !table.pathsBelow(row.path()).allMatch(this::removes)) return false;
        wanted.add(edit);
        return addAll(wanted);
    }

    private boolean removes(String path) {
        Edit edit = edits.get(path);
        return edit != null && edit.next() == null;
    }

    /** Gives a path what the disk has, and moves its head to another name. */
    boolean takeName(PathRow row, String otherName) {
        List<Edit> wanted = new ArrayList<>(List.of(
                new Edit(row.path(), row.head().entry(), row.disk().entry()),
                new Edit(otherName, null, row.head().entry(), row.path())));
        return TreePaths.isWithinLimits(otherName) && addAll(wanted);
    }

    /** Whether this change could have a move by itself. */
    static boolean canMove(PathTable table, Moves.Move move) {
        return new Draft(table).move(move);
    }

    /** Whether the tag still has what the user has moved, or an edit of it. */
    static boolean hasSource(PathTable table, Moves.Move move) {
        PathRow source = table.get(move.from());
        return source.head().exists() && source.head().continues(source.base().revision());
    }

    /** Moves the heads, whatever the disk has of them. So a colleague's edit follows the move. */
    boolean move(Moves.Move move) {
        if (!hasSource(table, move)
                || table.get(move.to()).head().exists()
                || table.get(move.to()).isGuarded()
                || TreePaths.isWithin(move.to(), move.from())
                || touches(move.from())
                || touches(move.to())) return false;
        List<Edit> wanted = new ArrayList<>();
        if (!addFoldersAbove(move.to(), wanted)) return false;
        for (Iterator<String> paths = Stream.concat(Stream.of(move.from()), table.pathsBelow(move.from()))
                        .iterator();
                paths.hasNext(); ) {
            String path = paths.next();
            PathEntry entry = table.find(path);
            wanted.add(new Edit(path, entry, null));
            wanted.add(new Edit(move.apply(path), null, entry, path));
            if (!TreePaths.isWithinLimits(move.apply(path)) || wanted.size() > ChangeFormat.MAX_EDITS) return false;
        }
        return addAll(wanted);
    }

    /** Whether an edit concerns this path or one below it, or a move concerns a folder above it. */
    boolean touches(String path) {
        String next = edits.ceilingKey(path);
        if (next != null && TreePaths.isWithin(next, path)) return true;
        for (String above = TreePaths.parent(path); !above.isEmpty(); above = TreePaths.parent(above)) {
            Edit edit = edits.get(above);
            if (edit != null && (edit.next() == null || edit.movedFrom() != null)) return true;
        }
        return false;
    }

    /** An edit brings back a folder that was deleted elsewhere. */
    private boolean addFoldersAbove(String path, List<Edit> wanted) {
        for (PathRow above : table.above(path)) {
            Edit edit = edits.get(above.path());
            PathEntry head = edit == null ? above.head().entry() : edit.next();
            if (!above.disk().isOpenFolder()) return false;
            if (head instanceof PathEntry.Folder) continue;
            boolean isSent = !above.isGuarded()
                    && Planner.decide(above) == Planner.Step.SEND
                    && !above.base().isDoubted();
            // The members already know the name of a synced folder. Its files have their own guards.
            boolean isSecret = above.isGuarded() && !above.base().exists();
            if (edit != null || isSecret || (head != null && (!isSent || above.hold() == PathRow.Hold.HELD)))
                return false;
            wanted.add(new Edit(above.path(), head, PathEntry.FOLDER));
        }
        return true;
    }

    private boolean addAll(List<Edit> wanted) {
        long addedBytes = wanted.stream().mapToLong(ChangeFormat::sizeOf).sum();
        if (edits.size() + wanted.size() > ChangeFormat.MAX_EDITS
                || sizeBytes + addedBytes > ChangeFormat.MAX_EDIT_BYTES) {
            isFull |= !edits.isEmpty();
            return false;
        }
        wanted.forEach(edit -> edits.put(edit.path(), edit));
        sizeBytes += addedBytes;
        return true;
    }

    /** Whether an edit was refused only because of the others. */
    boolean isFull() {
        return isFull;
    }
}
