package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Plans some due rows, publishes at most one change, and places what is ready. Each row ends settled, parked with a reason, or due again.
 *
 * <p>Moves go first, in a change of their own. So do reverts and the removals of {@link Screening}, because those changes are marked.
 */
@NullMarked
final class Round {
    /** Bounds the time for which a round delays a save, and its memory. */
    private static final int MAX_ROWS = 5_000;

    private final Member member;
    private final PathTable table;
    private final Replica.Role role;
    private final Restores restores;
    private final Moves moves;
    private final OwnMoves ownMoves;
    private final Draft draft;
    private final Draft reverts;

    /** By path. Removals come first, from the deepest on. */
    private final Map<String, Folder.Placement> placements = new LinkedHashMap<>();

    private final boolean mayOnlyRead;
    private boolean hasOnlyRead;
    private boolean isConfirmed;

    /** @param mayOnlyRead whether to end after starting to hash new files, so that they share a version with their folders */
    Round(Member member, Restores restores, Replica.Role role, boolean mayOnlyRead) {
        this.restores = restores;
        this.mayOnlyRead = mayOnlyRead;
        this.member = member;
        this.table = member.table();
        this.role = role;
        this.moves = new Moves(table, member.folder());
        this.ownMoves = new OwnMoves(table, member.folder());
        this.draft = new Draft(table);
        this.reverts = new Draft(table);
    }

    /** Returns false if another member's change has come first. */
    boolean run() throws AgentException, IOException, InterruptedException {
        List<PathRow> rows = dueRows();
        if (lookAtUnseen(rows)) return true;
        if (ownMoves.lookForTargets(rows)) rows = dueRows();
        if (role == Replica.Role.WRITER) ownMoves.draft(rows, draft);
        if (!draft.isEmpty()) {
            Moves.Move.in(draft.edits()).stream()
                    .filter(move -> table.get(move.from()).head().isFolder())
                    .forEach(moves::guardTargets);
            return publish(draft, SyncMark.AUTOMATIC);
        }
        ownMoves.leaveUnpublished(rows, role == Replica.Role.HELD_UP_WRITER);
        rows = new Screening(member, role).sift(rows, draft);
        if (!draft.isEmpty()) return publish(draft, SyncMark.IGNORED);
        hasOnlyRead = mayOnlyRead && role == Replica.Role.WRITER && readNew(rows);
        if (hasOnlyRead) return true;
        plan(rows);
        if (rows.size() == MAX_ROWS) readAhead();
        try {
            return reverts.isEmpty()
                    ? publish(draft, isConfirmed ? SyncMark.CONFIRMED : SyncMark.AUTOMATIC)
                    : publish(reverts, SyncMark.UNSEEN);
        } finally {
            place();
            moves.lookAtRenamed();
        }
    }

    /** Publishes one move, and plans nothing. It returns what {@link #run} does. */
    boolean publish(Moves.Move move) throws AgentException, IOException, InterruptedException {
        if (draft.move(move)) moves.guardTargets(move);
        return publish(draft, SyncMark.AUTOMATIC);
    }

    private List<PathRow> dueRows() {
        return restores.review(table.list(PathTable.Index.DUE).limit(MAX_ROWS).toList());
    }

    boolean hasOnlyRead() {
        return hasOnlyRead;
    }

    private boolean readNew(List<PathRow> rows) {
        List<PathRow> unread = rows.stream()
                .filter(row -> Planner.decide(row.agreed()) == Planner.Step.READ)
                .toList();
        unread.forEach(this::read);
        return !unread.isEmpty();
    }

    /** Lets the next round's new files be hashed while this round publishes. After a move or a restore, they may need no hashing. */
    private void readAhead() {
        if (draft.isEmpty() || table.countVacated() > 0) return;
        readNew(table.list(PathTable.Index.DUE)
                .limit(2 * MAX_ROWS)
                .filter(row -> !row.isTracked())
                .toList());
    }

    private void read(PathRow row) {
        park(row, Obstacle.OfDisk.UNREAD);
        member.folder().read(row);
    }

    private boolean lookAtUnseen(List<PathRow> rows) {
        Scanner scanner = new Scanner(table, member.folder());
        boolean hasLooked = false;
        for (PathRow due : rows) {
            if (Planner.decide(table.get(due.path())) != Planner.Step.LOOK) continue;
            scanner.look(due.path(), /* isDeep= */ false);
            if (Planner.decide(table.get(due.path())) == Planner.Step.LOOK)
                table.park(due.path(), Obstacle.OfPlan.DEPENDS.alone());
            hasLooked = true;
        }
        return hasLooked;
    }

    private void plan(List<PathRow> rows) throws IOException, InterruptedException {
        for (PathRow row : rows)
            table.put(restores.withoutDoubt(table.agreed(absentIfBelowFile(table.get(row.path())))));
        List<PathRow> sent = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        for (PathRow due : rows) {
            PathRow row = table.get(due.path());
            if (role == Replica.Role.HELD_UP_WRITER && ownMoves.isPending(row)) {
                park(row, Obstacle.OfPlan.UNPUBLISHED);
                continue;
            }
            switch (Planner.decide(row)) {
                case NONE -> {
                    table.put(row.guarded(false));
                    table.park(row.path(), null);
                }
                case LOOK -> {}
                case READ -> read(row);
                case WAIT -> awaitObstacle(row);
                case SEND -> {
                    if (isGivenUp(row)) giveUp(row);
                    else if (role == Replica.Role.WRITER && joinsTwin(row)) continue;
                    else if (hasSurvivors(row)) taken.add(row.path());
                    else sent.add(row);
                }
                case TAKE, CONFLICT -> taken.add(row.path());
            }
        }
        holdDeletions(sent);
        for (PathRow row : sent.reversed()) send(table.get(row.path()));
        for (String path : taken.reversed()) {
            if (isRemoval(table.get(path))) take(table.get(path));
        }
        for (String path : taken) {
            if (!isRemoval(table.get(path)) && !placements.containsKey(path)) take(table.get(path));
        }
    }

    /** A moved file can take a folder's name without being hashed, so no look has cleared the rows that waited in that folder. */
    private PathRow absentIfBelowFile(PathRow row) {
        boolean isBelowFile = row.waiting() != null
                && row.disk().exists()
                && table.above(row.path()).stream()
                        .anyMatch(above -> above.disk().entry() instanceof PathEntry.File);
        return isBelowFile ? row.with(Local.ABSENT) : row;
    }

    /** If the user has overwritten an entry that nobody else has, the others would wait for it as long as this path does. */
    private void awaitObstacle(PathRow row) {
        Base base = row.base();
        boolean isLost = role == Replica.Role.WRITER
                && table.state().isUnsent(base)
                && row.head().has(base.entry())
                && base.entry() instanceof PathEntry.File file
                && member.sources().isLost(file.content());
        if (!isLost || !reverts.set(row, Objects.requireNonNull(base.unsent()).fallback()))
            table.park(row.path(), row.disk().obstacle());
    }

    /** Whether the user has deleted a file outside the selection. That removes only this machine's copy, unless it ends a conflict. */
    private boolean isGivenUp(PathRow row) {
        return !row.disk().exists()
                && !row.head().isFolder()
                && !table.selects(row)
                && !ConflictNames.isShared(TreePaths.name(row.path()));
    }

    /** Replaces a new conflict copy by a colleague's copy of the same edit, and returns whether there is one. */
    private boolean joinsTwin(PathRow row) throws IOException, InterruptedException {
        if (row.isTracked() || row.isGuarded() || !(row.disk().entry() instanceof PathEntry.File file)) return false;
        PathRow twin = ConflictNames.sharedPrefixOf(row.path()).stream()
                .flatMap(table::startingWith)
                .filter(other -> other.head().has(file) && ConflictNames.areOfOneFile(row.path(), other.path()))
                .findFirst()
                .orElse(null);
        if (twin == null) return false;
        if (!twin.disk().has(file))
            return !twin.base().exists()
                    && moves.rename(new Moves.Move(row.path(), twin.path())) instanceof Folder.Outcome.Done;
        place(row);
        return true;
    }

    /** The others would wait for ever for an entry that only this machine has had. */
    private void giveUp(PathRow row) {
        Base base = row.base();
        if (role == Replica.Role.READER || !table.state().isUnsent(base)) leaveAbsent(row);
        else if (role == Replica.Role.HELD_UP_WRITER) park(row, Obstacle.OfPlan.UNPUBLISHED);
        else if (!reverts.set(row, Objects.requireNonNull(base.unsent()).fallback()) && !reverts.isFull())
            leaveAbsent(row);
    }

    private void leaveAbsent(PathRow row) {
        table.put(row.with(Base.NONE).with(PathRow.Hold.NONE));
        park(row, Obstacle.OfPlan.UNSELECTED);
    }

    /** A file outside the selection is still fetched if this machine may have its only copy, under a path that it is about to lose. */
    private boolean staysAbsent(PathRow row) {
        if (row.disk().exists() || table.selects(row)) return false;
        return !(row.head().entry() instanceof PathEntry.File file)
                || table.holding(file.content())
                        .allMatch(other -> other.head().has(other.disk().entry()));
    }

    /** The folders above a selected path need not be selected themselves. */
    private void placeFoldersAbove(PathRow row) {
        for (PathRow above : table.above(row.path())) {
            if (willBeFolder(above)) continue;
            if (above.disk().exists() || above.base().exists() || !above.head().isFolder() || table.selects(above))
                return;
            place(above);
        }
    }

    /** Whether the user has deleted or replaced a folder in which a colleague has changed something. */
    private boolean hasSurvivors(PathRow row) {
        return row.head().isFolder()
                && table.below(row.path())
                        .anyMatch(inner -> inner.head().exists()
                                && !inner.head().has(inner.base().entry()));
    }

    /** Once a hold has begun, it takes each further deletion. */
    private void holdDeletions(List<PathRow> sent) {
        if (role == Replica.Role.READER) return;
        List<Edit> edits = sent.stream()
                .filter(row -> row.hold() != PathRow.Hold.CONFIRMED)
                .map(row -> new Edit(row.path(), row.head().entry(), row.disk().entry()))
                .toList();
        TableState state = table.state();
        BooleanSupplier leavesNoFile = () -> state.selection().hasPatterns()
                ? !table.hasFileInPart()
                : Deletions.isEmptiedBy(
                        edits, Objects.requireNonNull(state.head()).files());
        if (table.count(Obstacle.OfPlan.HELD_DELETION) == 0
                && !state.sent()
                        .isExceededBy(
                                edits,
                                leavesNoFile,
                                member.limits(),
                                member.time().millis())) return;
        for (Edit edit : Deletions.droppedBy(edits))
            table.put(table.get(edit.path()).with(PathRow.Hold.HELD));
    }

    private void send(PathRow row) {
        boolean dropsFile =
                row.head().entry() instanceof PathEntry.File && !(row.disk().entry() instanceof PathEntry.File);
        if (role == Replica.Role.READER) park(row, Obstacle.OfPlan.STAYS_LOCAL);
        else if (row.isGuarded() && row.disk().exists()) park(row, Obstacle.OfPlan.WAS_IGNORED);
        else if (dropsFile && row.hold() == PathRow.Hold.HELD) park(row, Obstacle.OfPlan.HELD_DELETION);
        else if (role == Replica.Role.HELD_UP_WRITER) park(row, Obstacle.OfPlan.UNPUBLISHED);
        else if (draft.set(row, row.disk().entry())) isConfirmed |= row.hold() == PathRow.Hold.CONFIRMED;
        else if (!draft.isFull()) park(row, Obstacle.OfPlan.DEPENDS);
    }

    private static boolean isRemoval(PathRow row) {
        return !row.head().exists() || (row.disk().isFolder() && !row.head().isFolder());
    }

    private void take(PathRow row) throws IOException, InterruptedException {
        Planner.Step step = Planner.decide(row);
        boolean isConflict = row.disk().exists() && step != Planner.Step.TAKE;
        if (step == Planner.Step.NONE || row.disk().obstacle() != null)
            return; // a folder above it has got a conflict name
        if (staysAbsent(row)) {
            leaveAbsent(row);
            return;
        }
        if (!isRemoval(row)) placeFoldersAbove(row);
        if (!table.above(row.path()).stream().allMatch(this::willBeFolder)) {
            park(row, Obstacle.OfPlan.DEPENDS);
        } else if (row.hold() == PathRow.Hold.HELD
                && !isConflict
                && row.disk().exists()
                && !(row.head().entry() instanceof PathEntry.File)) {
            park(row, Obstacle.OfPlan.HELD_INCOMING_DELETION);
        } else if (isSupplied(row, isConflict)) {
            if (isConflict) setAside(row);
            else if (row.disk().isFolder()) replaceFolder(row);
            else if (isExpendable(row)) place(row);
            else park(row, Obstacle.OfPlan.FETCHING);
        }
    }

    private boolean willBeFolder(PathRow row) {
        Folder.Placement placement = placements.get(row.path());
        return placement == null ? row.disk().isOpenFolder() : placement.next() instanceof PathEntry.Folder;
    }

    /** Returns whether the head can be placed, and otherwise does what can be done without it. */
    private boolean isSupplied(PathRow row, boolean isConflict) {
        if (!(row.head().entry() instanceof PathEntry.File file)) return true;
        Sources.Supply supply = member.sources().want(file.content());
        String author = row.head().author();
        if (supply == Sources.Supply.READY) return true;
        if (supply == Sources.Supply.GONE && role == Replica.Role.WRITER) {
            if (isConflict && !row.isGuarded() && takeName(row)) return false;
            boolean isMine = author.equals(member.name()) || member.sources().isAbsent(author);
            if (isMine
                    && reverts.set(
                            row, row.disk().has(row.base().entry()) ? row.base().entry() : null)) return false;
        }
        Obstacle.Reason reason = switch (supply) {
            case READY, COMING -> Obstacle.OfPlan.FETCHING;
            case NO_ROOM -> Obstacle.OfPlan.NO_ROOM;
            case NO_SOURCE, GONE -> Obstacle.OfPlan.NO_SOURCE;
        };
        table.park(row.path(), reason.with(author));
        return false;
    }

    /** This machine may have the only copy of a file that the tag has moved, although the move could not be repeated here. */
    private boolean isExpendable(PathRow row) {
        return !(row.disk().entry() instanceof PathEntry.File file)
                || table.wanting(file.content()).findAny().isEmpty()
                || member.sources().want(file.content()) == Sources.Supply.READY;
    }

    /** A deletion takes only paths that have a base, so the folder stays for any others. */
    private void replaceFolder(PathRow row) throws IOException, InterruptedException {
        Supplier<Stream<PathRow>> staying = () ->
                table.below(row.path()).filter(inner -> inner.disk().exists() && !placements.containsKey(inner.path()));
        if (staying.get().findAny().isEmpty()) {
            place(row);
        } else if (!row.head().exists()) {
            park(row, Obstacle.OfPlan.LEFT_OVER);
        } else if (staying.get().anyMatch(inner -> Planner.decide(inner) == Planner.Step.SEND && !inner.isGuarded())) {
            if (role == Replica.Role.READER) setAsideFolder(row);
            else if (role == Replica.Role.HELD_UP_WRITER) park(row, Obstacle.OfPlan.UNPUBLISHED);
            else if (!takeName(row) && !draft.isFull()) park(row, Obstacle.OfPlan.DEPENDS);
        } else {
            boolean isOnlyIgnored = staying.get()
                    .allMatch(
                            inner -> inner.disk().isOpenFolder() || inner.disk().isBlockedBy(Obstacle.OfDisk.IGNORED));
            park(row, isOnlyIgnored ? Obstacle.OfPlan.IGNORED_FILES_IN_THE_WAY : Obstacle.OfPlan.DEPENDS);
        }
    }

    /** Waits for the removals in the folder, whose paths the rename would change. */
    private void setAsideFolder(PathRow row) throws IOException, InterruptedException {
        if (table.below(row.path()).noneMatch(inner -> placements.containsKey(inner.path()))) setAside(row);
    }

    private boolean takeName(PathRow row) {
        String author = row.head().author();
        return draft.takeName(row, conflictNameOf(row, author.isEmpty() ? "unknown" : author, /* isShared= */ true));
    }

    /** Gives this machine's side a conflict name. The next round publishes that, and places the head. */
    private void setAside(PathRow row) throws IOException, InterruptedException {
        boolean isShared = role != Replica.Role.READER && !row.isGuarded();
        String copy = conflictNameOf(row, member.name(), isShared);
        Folder.Outcome outcome = moves.rename(new Moves.Move(row.path(), copy));
        if (!(outcome instanceof Folder.Outcome.Done)) {
            table.park(
                    row.path(),
                    outcome instanceof Folder.Outcome.Failed(Obstacle cause)
                            ? cause
                            : Obstacle.OfPlan.NOT_WRITABLE.alone());
            new Scanner(table, member.folder()).look(row.path(), /* isDeep= */ false);
            return;
        }
        if (!isShared) table.put(table.get(copy).with(Local.UNSEEN).guarded(true));
        // The user has deleted the other paths of a folder that is now a file, but has not deleted the head.
        for (PathRow inner : row.disk().isFolder() ? table.subtree(row.path()) : List.of(table.get(row.path())))
            table.put(inner.with(Base.NONE).with(PathRow.Hold.NONE));
        if (!row.disk().isFolder()) place(table.get(row.path()));
    }

    private String conflictNameOf(PathRow row, String machine, boolean isShared) {
        return ConflictNames.beside(
                row.path(),
                machine,
                isShared,
                name -> !table.get(name).equals(PathRow.empty(name)) || draft.touches(name));
    }

    private void place(PathRow row) {
        // After a kill, the new folder must not pass for one by which the user has displaced the base's.
        if (row.head().isFolder() && row.isVacated())
            table.put(row.with(Base.of(row.base().revision())));
        placements.put(row.path(), new Folder.Placement(row, row.head().entry()));
    }

    private void park(PathRow row, Obstacle.Reason reason) {
        table.park(row.path(), reason.alone());
    }

    /** The rows of the draft stay due until its version has settled them. */
    private boolean publish(Draft change, SyncMark mark) throws AgentException, IOException, InterruptedException {
        if (change.isEmpty()) return true;
        List<Edit> edits = change.edits();
        Optional<ChainPosition.Parent> version = member.tag()
                .publish(Objects.requireNonNull(table.state().head()), edits, mark, id -> {
                    table.update(state -> state.aboutToSend(id));
                    table.commit(/* isDurable= */ false);
                });
        if (version.isEmpty()) return false;
        new Incoming(member)
                .version(new Tag.Version(version.get(), member.name(), mark, /* isRollback= */ false, edits));
        return true;
    }

    private void place() throws IOException, InterruptedException {
        if (placements.isEmpty()) return;
        List<Folder.Placement> all = List.copyOf(placements.values());
        Scanner scanner = new Scanner(table, member.folder());
        placements.keySet().forEach(scanner::aboutToChange);
        table.commit(/* isDurable= */ false);

        Iterator<Folder.Outcome> outcomes = member.folder().place(all).iterator();
        for (Folder.Placement placement : all) {
            PathRow row = table.get(placement.row().path());
            switch (outcomes.next()) {
                case Folder.Outcome.Done(Local disk) ->
                    table.put(row.with(disk)
                            .with(Base.of(placement.row().head()))
                            .with(PathRow.Hold.NONE)
                            .guarded(false)
                            .agreed());
                case Folder.Outcome.Stale() -> {
                    if (table.isReachable(row.path())) table.put(row.with(Local.UNSEEN));
                    else park(row, Obstacle.OfPlan.DEPENDS);
                }
                case Folder.Outcome.Failed(Obstacle cause) -> table.park(row.path(), cause);
            }
        }
    }
}
