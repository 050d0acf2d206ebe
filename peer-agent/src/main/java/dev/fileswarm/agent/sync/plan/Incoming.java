package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Advances the table's heads by the tag's versions, this machine's own included. It changes the disk only to repeat moves. */
@NullMarked
final class Incoming implements Tag.Reader {

    private final Member member;
    private final PathTable table;
    private final Moves moves;

    Incoming(Member member) {
        this.member = member;
        this.table = member.table();
        this.moves = new Moves(table, member.folder());
    }

    /** Every member skips a change that does not apply. */
    @Override
    public void version(Tag.Version version) throws IOException, InterruptedException {
        TableState.Head former = Objects.requireNonNull(table.state().head());
        List<Edit> edits = table.accepts(version.edits()) ? version.edits() : List.of();
        boolean isOwn = version.id().tree().equals(table.state().sending());
        Map<String, Edit> byPath = edits.stream().collect(Collectors.toMap(Edit::path, edit -> edit));
        Set<String> moveSources =
                edits.stream().map(Edit::movedFrom).filter(Objects::nonNull).collect(Collectors.toSet());
        List<Revision> heads = edits.stream()
                .map(edit -> headAfter(edit, version, moveSources))
                .toList();

        // After a crash, a rename is recognised by the bases before it.
        if (!isOwn && !moveSources.isEmpty()) table.commit(/* isDurable= */ false);
        for (Moves.Move move : Moves.Move.in(edits)) {
            table.selectAfterMove(
                    move.from(), move.to(), table.get(move.from()).head().isFolder());
            move(move, byPath, version.id().number(), isOwn);
        }
        for (int at = 0; at < edits.size(); at++) {
            Edit edit = edits.get(at);
            PathRow row = withHead(table.get(edit.path()), heads.get(at));
            if (version.mark() == SyncMark.IGNORED && edit.next() == null) row = kept(row);
            table.put(table.agreed(
                    guardedIfIgnored(isOwn ? afterOwn(row, edit, version) : afterForeign(row, edit, version))));
        }
        countDeletions(version, edits, former, isOwn);
        table.update(state -> state.at(former.after(version.id(), edits)));
        if (isOwn && edits.stream().anyMatch(edit -> edit.movedFrom() == null && PathEntry.sizeOf(edit.next()) > 0))
            table.update(state -> state.publishedThrough(version.id().number()));
        table.remember(version.id());
        moves.lookAtRenamed();
    }

    /** If an entry comes back to a path, what the disk has got there since need not be an edit of it, and must not replace it. */
    private static PathRow withHead(PathRow row, Revision head) {
        Revision base = row.base().revision();
        boolean isBack = !row.head().exists() && base.has(head.entry()) && base.version() < head.version();
        boolean isUntouched = row.disk().has(head.entry()) || Moves.isSameFile(row, row);
        return row.withHead(head).with(isBack && !isUntouched ? Base.NONE : row.base());
    }

    /** The file of an entry that a line has removed stays, with a guard. The line may not be here yet, and may have gone again. */
    private static PathRow kept(PathRow row) {
        return row.with(Base.NONE).with(PathRow.Hold.NONE).with(Local.UNSEEN).guarded(true);
    }

    private Revision headAfter(Edit edit, Tag.Version version, Set<String> moveSources) {
        long number = version.id().number();
        if (edit.movedFrom() != null)
            return new Revision(
                    edit.next(),
                    number,
                    number,
                    table.get(edit.movedFrom()).head().author());
        boolean continues =
                edit.former() != null && version.mark() != SyncMark.UNSEEN && !moveSources.contains(edit.path());
        return new Revision(
                edit.next(), number, continues ? table.get(edit.path()).head().since() : number, version.author());
    }

    /** If the source gets another entry, the move has settled a conflict. It then concerns only the machines that have the moved entry. */
    private void move(Moves.Move move, Map<String, Edit> edits, long version, boolean isOwn)
            throws IOException, InterruptedException {
        Edit source = edits.get(move.from());
        Base base = table.get(move.from()).base();
        if (source == null
                || !base.exists()
                || base.revision().isFolder() != source.former() instanceof PathEntry.Folder) return;
        boolean vacates = source.next() == null;
        if (isOwn && vacates) moves.moveBases(move, version);
        else if (!isOwn && (vacates || base.revision().has(source.former()))) moves.follow(move, version);
    }

    private PathRow afterOwn(PathRow row, Edit edit, Tag.Version version) {
        if (edit.movedFrom() != null) return row;
        Base.Unsent unsent = table.state().isUnsent(row.base()) ? row.base().unsent() : new Base.Unsent(edit.former());
        boolean isUnsent = edit.next() instanceof PathEntry.File && version.mark() != SyncMark.UNSEEN;
        return row.with(new Base(row.head(), Local.NO_IDENTITY, /* isDoubted= */ false, isUnsent ? unsent : null));
    }

    /** An author that has never had the replaced entry cannot discard it. On a machine that has it, it becomes an edit again. */
    private static PathRow afterForeign(PathRow row, Edit edit, Tag.Version version) {
        boolean isDiscardedUnseen = version.mark() == SyncMark.UNSEEN
                && (edit.next() == null || row.base().revision().has(edit.former()));
        if (!isDiscardedUnseen) return row;
        return row.with(row.base().isDoubted() ? Base.NONE : Base.of(row.head()));
    }

    /** A colleague's file makes the path tracked. The ignored file there must not be published as a conflict copy. */
    private static PathRow guardedIfIgnored(PathRow row) {
        if (row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED) && row.isTracked())
            return row.with(Local.UNSEEN).guarded(true);
        return row.isGuarded() && row.disk().exists() && !row.isTracked() ? row.with(Local.UNSEEN) : row;
    }

    /** A sync checks its own deletions. Those of any other version are checked here. */
    private void countDeletions(Tag.Version version, List<Edit> edits, TableState.Head former, boolean isOwn) {
        TableState state = table.state();
        long nowMillis = member.time().millis();
        if (version.mark() == SyncMark.CONFIRMED) {
            table.list(PathTable.Index.HELD)
                    .filter(row -> row.disk().exists())
                    .forEach(row -> table.put(row.with(PathRow.Hold.CONFIRMED)));
            table.update(_ -> state.counting(isOwn ? Deletions.NONE : state.sent(), Deletions.NONE));
        } else if (isOwn && version.mark() != SyncMark.IGNORED) {
            table.update(_ -> state.counting(state.sent().after(edits, member.limits(), nowMillis), state.received()));
        } else if (version.mark() == SyncMark.NONE && !version.isRollback()) {
            BooleanSupplier leavesNoFile = () -> Deletions.isEmptiedBy(edits, former.files());
            if (state.received().isExceededBy(edits, leavesNoFile, member.limits(), nowMillis)) {
                for (Edit edit : Deletions.droppedBy(edits))
                    table.put(table.get(edit.path()).with(PathRow.Hold.HELD).agreed());
            }
            table.update(_ -> state.counting(state.sent(), state.received().after(edits, member.limits(), nowMillis)));
        }
    }

    /** A crash leaves the table without a head, so that the next run reads a snapshot again. */
    @Override
    public void snapshot(Tag.Snapshot snapshot) {
        table.update(state -> state.at(null)
                .publishedThrough(Math.min(state.published(), snapshot.id().number()))
                .deliveredThrough(Math.min(state.delivered(), snapshot.common())));
        Iterator<PathRow> rows = table.below("").iterator();
        PathRow row = rows.hasNext() ? rows.next() : null;
        long sizeBytes = 0;
        long files = 0;
        while (snapshot.entries().hasNext()) {
            Map.Entry<String, PathEntry> entry = snapshot.entries().next();
            for (int order; row != null && (order = TreePaths.compare(row.path(), entry.getKey())) <= 0; ) {
                if (order < 0) jump(row, null, snapshot);
                row = rows.hasNext() ? rows.next() : null;
            }
            jump(table.get(entry.getKey()), entry.getValue(), snapshot);
            sizeBytes += PathEntry.sizeOf(entry.getValue());
            files += entry.getValue() instanceof PathEntry.File ? 1 : 0;
            table.commitIfLarge();
        }
        for (; row != null; row = rows.hasNext() ? rows.next() : null) jump(row, null, snapshot);

        TableState.Head head = new TableState.Head(snapshot.id(), sizeBytes, files);
        table.update(state -> state.at(head));
        table.forgetVersionsAfter(snapshot.common());
        table.remember(snapshot.id());
    }

    private void jump(PathRow row, @Nullable PathEntry entry, Tag.Snapshot snapshot) {
        PathRow jumped = withHead(row, headAfterJump(row, entry, snapshot));
        table.put(guardedIfIgnored(jumped.with(baseAfterJump(jumped, snapshot))).agreed());
    }

    private static Revision headAfterJump(PathRow row, @Nullable PathEntry entry, Tag.Snapshot snapshot) {
        long number = snapshot.id().number();
        Revision head = row.head();
        if (!head.has(entry) || head.version() > snapshot.common())
            return new Revision(entry, number, number, Revision.UNKNOWN_AUTHOR);
        // A skipped version may have brought the entry back. If its file is gone, two members would each wait for the
        // other to say so.
        boolean keepsAuthor = number == snapshot.common() || row.disk().has(entry);
        return keepsAuthor ? head : new Revision(entry, head.version(), head.since(), Revision.UNKNOWN_AUTHOR);
    }

    private Base baseAfterJump(PathRow row, Tag.Snapshot snapshot) {
        Base base = row.base();
        if (snapshot.common() == 0) return row.disk().exists() && row.head().exists() ? Base.NONE.doubted() : Base.NONE;
        if (base.revision().version() > snapshot.common()) {
            // The tag has lost the base's version, so that becomes an edit again. A deletion does not.
            boolean descendsFromHead = snapshot.common() == snapshot.id().number()
                    && base.revision().since() <= snapshot.common();
            return descendsFromHead && row.disk().exists() && !base.isDoubted() ? Base.of(row.head()) : Base.NONE;
        }
        // No change shows any more whether its author has seen what it has replaced.
        return table.state().isUnsent(base) && !row.head().has(base.entry()) ? Base.NONE : base;
    }
}
