package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.sync.plan.Moves.Move;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.PathEntry;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises the moves of this machine's user by the identities of the bases, and drafts them.
 *
 * <p>A file has moved only if its path is absent, since an editor saves by renaming the former file. A folder has also moved if it is
 * {@linkplain PathRow#isDisplaced displaced}. Each published move has a free target, so a folder whose name another one takes goes to a
 * spare name first. A swap is then two versions, and every member can stop or be killed between them.
 */
@NullMarked
record OwnMoves(PathTable table, Folder folder) {
    /** If none of this many files has come along with a folder, its move is left to the look at all of them. */
    private static final int MAX_WITNESSES = 10;

    /** The unpublished move of which a row is the source or the target. */
    Optional<Move> at(PathRow row) {
        return from(row).or(() -> to(row));
    }

    private Optional<Move> from(PathRow source) {
        return table.arrivalsOf(source)
                .filter(arrival -> isMove(source, arrival))
                .map(arrival -> new Move(source.path(), arrival.path()))
                .findFirst();
    }

    private Optional<Move> to(PathRow arrival) {
        return table.sourcesOf(arrival)
                .filter(source -> isMove(source, arrival))
                .map(source -> new Move(source.path(), arrival.path()))
                .findFirst();
    }

    /** A new folder often gets the inode of a deleted one, so one of its files has to have come along. */
    private boolean isMove(PathRow source, PathRow arrival) {
        if (!Moves.isSameFile(source, arrival)) return false;
        Move move = new Move(source.path(), arrival.path());
        return !arrival.disk().isFolder()
                || table.below(source.path())
                        .anyMatch(inner -> inner.base().entry() instanceof PathEntry.File
                                && Moves.isSameFile(inner, table.get(move.apply(inner.path())))
                                && !mayHaveStayed(inner));
    }

    /** A disk that numbers its files anew may give one the number of its twin in another folder. */
    private boolean mayHaveStayed(PathRow row) {
        FileIdentity former = row.base().identity();
        FileIdentity found = row.disk().identity();
        return found.sizeBytes() == former.sizeBytes()
                && found.modifiedNanos() == former.modifiedNanos()
                && !folder.keepsFileNumbers(row.path());
    }

    /** Where the disk has what the bases know by this path. */
    String locate(String path) {
        return path.isEmpty() ? path : from(table.get(path)).map(Move::to).orElseGet(() -> placeInFolder(path));
    }

    /** Where the disk has this name, in the folder that the bases know as its parent. */
    String placeInFolder(String path) {
        return TreePaths.child(locate(TreePaths.parent(path)), TreePaths.name(path));
    }

    /** Recognises the rename of a folder among the paths of some events, without a look at all its files. It changes no row. */
    Optional<Move> findRenamedFolder(Collection<String> paths) {
        if (table.count(PathTable.Index.DISPLACED) + table.count(Obstacle.OfDisk.DISK_CHANGED) > 0)
            return Optional.empty();
        return paths.stream()
                .map(table::get)
                .filter(row -> row.head().isFolder()
                        && row.isSettled()
                        && !folder.examine(row).exists())
                .findFirst()
                .filter(source ->
                        hasKnownFoldersAbove(source.path()) && !new Mounts(table, folder).hasPointBelow(source.path()))
                .flatMap(source -> paths.stream()
                        .filter(path -> table.get(path).equals(PathRow.empty(path)) && table.isReachable(path))
                        .map(path -> new Move(source.path(), path))
                        .filter(move -> isAtTarget(source, move) && hasKnownFoldersAbove(move.to()))
                        .findFirst())
                .filter(move -> table.below(move.from())
                        .filter(inner -> inner.base().entry() instanceof PathEntry.File)
                        .limit(MAX_WITNESSES)
                        .anyMatch(inner -> isAtTarget(inner, move)));
    }

    private boolean isAtTarget(PathRow row, Move move) {
        PathRow target = PathRow.empty(move.apply(row.path()));
        Local found = folder.examine(target);
        return (found.isOpenFolder() || found.isBlockedBy(Obstacle.OfDisk.UNREAD))
                && Moves.isSameFile(row, target.with(found));
    }

    private boolean hasKnownFoldersAbove(String path) {
        return table.above(path).stream()
                .allMatch(above -> above.isSettled() && folder.examine(above).equals(above.disk()));
    }

    /** Looks for the new names of those rows that seem deleted, since their events may be late. Returns whether there were such rows. */
    boolean lookForTargets(List<PathRow> rows) {
        Set<String> parents = rows.stream()
                .filter(row -> row.isVacated()
                        && table.isReachable(row.path())
                        && from(row).isEmpty())
                .map(row -> TreePaths.parent(row.path()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        new Scanner(table, folder).lookForMoved(parents);
        return !parents.isEmpty();
    }

    /** Adds the moves that can be published now. Those of displaced folders go alone, since they change what the other paths mean. */
    void draft(List<PathRow> rows, Draft draft) {
        draftDisplaced(draft);
        if (!draft.isEmpty()) return;
        for (PathRow row : rows) {
            if (!draft.touches(row.path())) at(row).ifPresent(draft::move);
        }
    }

    private void draftDisplaced(Draft draft) {
        for (PathRow row : table.list(PathTable.Index.DISPLACED).toList()) {
            if (draft.touches(row.path())) continue;
            Optional<Move> away = from(row);
            if (away.filter(move -> !isBelowMoved(move.to()))
                    .filter(draft::move)
                    .isPresent()) continue;
            boolean isNeeded = away.filter(move -> isBelowMoved(move.to())
                                    || table.get(move.to()).isDisplaced())
                            .isPresent()
                    || to(row).filter(move -> Draft.hasSource(table, move)).isPresent();
            if (isNeeded) draft.move(new Move(row.path(), Moves.spareNameOf(table, row.path(), draft::touches)));
        }
    }

    /** Whether the tag has another folder above this path than the disk, until a further move is published. */
    private boolean isBelowMoved(String path) {
        return table.above(path).stream()
                .anyMatch(above -> above.isDisplaced() && at(above).isPresent());
    }

    /**
     * Prepares the rows for a planning by their names. A displaced folder becomes the folder of its name, and no ignored file is
     * published for having moved.
     *
     * @param isHeldUp whether the moves are published later, so that their folders stay displaced
     */
    void leaveUnpublished(List<PathRow> rows, boolean isHeldUp) {
        List<PathRow> displaced = table.list(PathTable.Index.DISPLACED).toList();
        Moves moves = new Moves(table, folder);
        Stream.concat(displaced.stream(), rows.stream())
                .filter(row -> row.base().revision().isFolder() || row.disk().isFolder())
                // The inode is enough here, since a folder may have only ignored files.
                .flatMap(row -> Stream.concat(
                        table.arrivalsOf(row).map(arrival -> new Move(row.path(), arrival.path())),
                        table.sourcesOf(row).map(source -> new Move(source.path(), row.path()))))
                .distinct()
                .toList()
                .forEach(moves::guardArrivals);
        Draft later = new Draft(table);
        if (isHeldUp) draftDisplaced(later);
        if (!later.isEmpty()) return;
        for (PathRow row : displaced)
            table.put(table.get(row.path()).with(Base.of(row.base().revision())).agreed());
    }

    /** Whether a row belongs to a move that a writer publishes once the tag takes changes again. */
    boolean isPending(PathRow row) {
        return row.isDisplaced()
                || table.isBelowDisplaced(row.path())
                || at(row).filter(move -> table.get(move.to()).isDisplaced() || Draft.canMove(table, move))
                        .isPresent();
    }
}
