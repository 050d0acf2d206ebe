package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the moves of the other members, and moves the bases for any published move.
 *
 * <p>A move changes the paths of bases, and nothing else. The ordinary rules then take an edit or a new file along. If a move cannot be
 * repeated, those rules delete the source and fetch the target, which loses nothing.
 */
@NullMarked
final class Moves {
    /** The user may rename a file again while the sync does. Only a changed row earns another try, and giving up doubles the file. */
    private static final int MAX_TRIES = 64;

    private final PathTable table;
    private final OwnMoves own;
    private final Folder folder;
    private final List<String> renamed = new ArrayList<>();

    Moves(PathTable table, Folder folder) {
        this.table = table;
        this.folder = folder;
        this.own = new OwnMoves(table, folder);
    }

    record Move(String from, String to) {
        /** The new path of one within the source. */
        String apply(String path) {
            return to + path.substring(from.length());
        }

        /** The moves in a change, without those that the move of a folder implies. */
        static List<Move> in(List<Edit> edits) {
            Map<String, Move> byTarget = new LinkedHashMap<>();
            for (Edit edit : edits) {
                if (edit.movedFrom() != null) byTarget.put(edit.path(), new Move(edit.movedFrom(), edit.path()));
            }
            return byTarget.values().stream()
                    .filter(move -> !move.isImpliedBy(byTarget.get(TreePaths.parent(move.to))))
                    .toList();
        }

        private boolean isImpliedBy(@Nullable Move ofFolder) {
            return ofFolder != null && from.equals(TreePaths.child(ofFolder.from, TreePaths.name(to)));
        }
    }

    /** A free path beside a folder that has to make way for another. */
    static String spareNameOf(PathTable table, String path, Predicate<String> isTaken) {
        String parent = TreePaths.parent(path);
        return TreePaths.child(parent, ConflictNames.spare(TreePaths.name(path), name -> {
            String spare = TreePaths.child(parent, name);
            return !table.get(spare).equals(PathRow.empty(spare)) || isTaken.test(spare);
        }));
    }

    /** Whether one row's disk has the file of another's base, which may only have been renamed. */
    static boolean isSameFile(PathRow source, PathRow arrival) {
        return arrival.disk().exists()
                && source.base()
                        .identity()
                        .withoutChangeTime()
                        .equals(arrival.disk().identity().withoutChangeTime());
    }

    /** Repeats a colleague's move on the disk. If the user has moved the same source, the colleague's move wins. */
    void follow(Move move, long version) throws IOException, InterruptedException {
        PathRow target = table.get(move.to);
        // The tag has deleted the folder of that name, and this disk still has it.
        if (target.base().revision().isFolder()
                && !target.head().exists()
                && target.disk().isFolder())
            repeat(new Move(move.to, spareNameOf(table, move.to, _ -> false)), version);
        repeat(move, version);
    }

    private void repeat(Move move, long version) throws IOException, InterruptedException {
        if (table.get(move.to).base().exists()) return;
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            if (isRepeated(move)) {
                moveBases(move, version);
                return;
            }
            if (TreePaths.isBelow(own.placeInFolder(move.to), own.locate(move.from))) undoMovesAbove(move.to);
            Move onDisk = new Move(own.locate(move.from), own.placeInFolder(move.to));
            Local source = table.get(onDisk.from).disk();
            boolean isThere = source.exists()
                    && source.isFolder()
                            == table.get(move.from).base().revision().isFolder();
            if (isThere && (onDisk.from.equals(onDisk.to) || renameWithDeletions(onDisk, version))) {
                moveBases(move, version);
                return;
            }
            if (!lookAgain(move, onDisk)) return;
        }
    }

    /** After a crash just behind the rename of a folder, none of its files need be as its base, since the user may have edited them all. */
    private boolean isRepeated(Move move) {
        PathRow source = table.get(move.from);
        return !source.disk().exists()
                && source.base().revision().isFolder()
                && isSameFile(source, table.get(move.to))
                && own.at(source).isEmpty()
                && table.below(move.from)
                        .anyMatch(inner -> inner.base().entry() instanceof PathEntry.File
                                && table.get(move.apply(inner.path())).disk().exists());
    }

    /** The events of the user's last renames may be late. Returns whether the table was out of date. */
    private boolean lookAgain(Move move, Move onDisk) {
        Supplier<List<PathRow>> ends =
                () -> List.of(table.get(own.locate(move.from)), table.get(own.placeInFolder(move.to)));
        List<PathRow> before = ends.get();
        Scanner scanner = new Scanner(table, folder);
        Stream.of(onDisk.from, onDisk.to).forEach(path -> scanner.look(path, /* isDeep= */ false));
        own.lookForTargets(Stream.concat(table.above(move.from).stream(), Stream.of(table.get(move.from)))
                .toList());
        return !ends.get().equals(before);
    }

    /**
     * A path that the tag has deleted loses its base once it is seen to be absent. After a crash just behind the rename, it would then be
     * new under its other name. So that gets the base first, as a doubted one, which counts only if the file arrives.
     */
    private boolean renameWithDeletions(Move move, long version) throws IOException, InterruptedException {
        List<PathRow> targets = table.below(move.from)
                .filter(row -> row.base().exists() && !row.head().exists())
                .map(row -> table.get(move.apply(row.path()))
                        .with(row.base().movedIn(version).doubted()))
                .filter(target -> table.get(target.path()).equals(PathRow.empty(target.path())))
                .toList();
        targets.forEach(table::put);
        if (!targets.isEmpty()) table.commit(/* isDurable= */ true);
        return rename(move) instanceof Folder.Outcome.Done;
    }

    /** Drops the user's moves that would make a cycle with a colleague's. */
    private void undoMovesAbove(String path) throws IOException, InterruptedException {
        for (PathRow above : table.above(path)) {
            Move back = new Move(own.locate(above.path()), own.placeInFolder(above.path()));
            if (!back.from.equals(back.to)) rename(back);
        }
    }

    /** Renames on the disk, and in the rows of what the disk has. */
    Folder.Outcome rename(Move move) throws IOException, InterruptedException {
        if (TreePaths.isWithin(move.to, move.from)
                || table.get(move.to).disk().exists()
                || !table.isReachable(move.from)
                || !createFoldersAbove(move.to)) return new Folder.Outcome.Stale();
        Scanner scanner = new Scanner(table, folder);
        scanner.lookForArrivalsBelow(move.from);
        Stream.of(move.from, move.to).forEach(scanner::aboutToChange);
        guardTargets(move);
        Folder.Outcome outcome = folder.rename(table.get(move.from), move.to);
        if (!(outcome instanceof Folder.Outcome.Done(Local moved))) return outcome;
        renamed.add(move.to);
        for (PathRow row : table.subtree(move.from)) {
            if (!row.disk().exists()) continue;
            Local disk = row.path().equals(move.from) ? moved : row.disk();
            table.put(row.with(Local.ABSENT).guarded(false));
            // A guard would go if an outdated row agreed with the head.
            PathRow target = table.get(move.apply(row.path()));
            table.put(
                    target.with(disk.isBlockedBy(Obstacle.OfDisk.IGNORED) || target.isGuarded() ? Local.UNSEEN : disk));
        }
        return outcome;
    }

    /** Ignored files go along, and their new paths may not be ignored. The guards have to outlast a crash. */
    void guardTargets(Move move) {
        guardTargets(move, _ -> true);
    }

    /** The same for a move that the table's disk has already. A guard in a folder that is absent would only be passed on for ever. */
    void guardArrivals(Move move) {
        guardTargets(
                move,
                target -> table.above(target.path()).stream()
                        .filter(above -> !above.disk().isOpenFolder())
                        .findFirst()
                        .map(above -> above.disk().exists())
                        .orElse(true));
    }

    private void guardTargets(Move move, Predicate<PathRow> mayExist) {
        Scanner scanner = new Scanner(table, folder);
        folder.forgetRules(); // the event for a line may be late
        List<PathRow> targets = table.subtree(move.from).stream()
                .filter(row ->
                        row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED) || row.isGuarded() || scanner.mayBeListed(row))
                .map(row -> table.get(move.apply(row.path())))
                .filter(target -> !target.isGuarded() && !target.disk().isBlockedBy(Obstacle.OfDisk.IGNORED))
                .filter(mayExist)
                .toList();
        targets.forEach(target -> table.put(target.guarded(true)));
        if (!targets.isEmpty()) table.commit(/* isDurable= */ true);
    }

    /** Call this once the bases have moved. A change just before a rename has had its event under the former path. */
    void lookAtRenamed() {
        renamed.forEach(path -> new Scanner(table, folder).look(path, /* isDeep= */ true));
        renamed.clear();
    }

    private boolean createFoldersAbove(String path) throws IOException, InterruptedException {
        for (PathRow above : table.above(path)) {
            if (above.disk().isOpenFolder()) continue;
            if (above.disk().exists()) return false;
            Folder.Outcome outcome = folder.place(List.of(new Folder.Placement(above, PathEntry.FOLDER)))
                    .getFirst();
            if (!(outcome instanceof Folder.Outcome.Done(Local created))) return false;
            table.put(above.with(created).agreed());
        }
        return true;
    }

    /** Call this when the disk has the move. */
    void moveBases(Move move, long version) {
        new Mounts(table, folder).follow(move.from, move.to);
        boolean isNameTaken = table.get(move.from).disk().exists();
        if (isNameTaken) renamed.add(move.from);
        for (PathRow row : table.subtree(move.from)) {
            PathRow target = table.get(move.apply(row.path()));
            boolean isIgnored = row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED);
            boolean isGuardMoved =
                    (row.isGuarded() || isIgnored) && !target.disk().isBlockedBy(Obstacle.OfDisk.IGNORED);
            // What has taken the name was examined as a synced path, to which neither the patterns nor the review
            // apply.
            Local left = row.disk().exists() && !isIgnored ? Local.UNSEEN : row.disk();
            table.put(row.with(Base.NONE).with(PathRow.Hold.NONE).with(left));
            // Not every disk shows its links.
            if (row.base().entry() instanceof PathEntry.Link && !target.disk().exists())
                target = target.with(Local.UNSEEN);
            table.put(target.with(row.base().movedIn(version))
                    .with(row.hold())
                    .guarded(target.isGuarded() || isGuardMoved));
        }
    }
}
