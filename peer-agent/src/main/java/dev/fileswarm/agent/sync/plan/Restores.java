package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.FolderEvidence;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the folder or the table has been restored, so that a restore deletes and reverts nothing.
 *
 * <p>The folder's marker has a random <em>generation</em>. The table records the next one as pending before the marker gets it, and confirms
 * it with the next commit. The table accepts both generations, so a kill or a full disk between these steps does not pass for a restore. The marker changes before each
 * commit of new bases, so a copy of the folder that lacks their files has another generation.
 *
 * <pre>
 * evidence                                   missing file    differing file
 * another generation; all files are new      fetched again   fetched again if it is outdated, and otherwise a conflict
 * any other change of the marker; its loss;  fetched again   an edit if it is newer than its base and not outdated,
 * files overwritten by their own copies;                     and otherwise as above
 * several files set back to earlier entries
 * </pre>
 */
@NullMarked
public final class Restores {
    /** A program that restores a folder takes time. The second rule lasts until it has found nothing for so long. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private enum Evidence {
        NONE,
        /** The marker has other times, as after {@code chmod -R}. */
        TOUCHED,
        /** A backup without the marker may have been restored. */
        SUSPECTED,
        RESTORED
    }

    private final Member member;
    private final PathTable table;
    private final Folder folder;

    private Evidence ofFiles = Evidence.NONE;
    private Instant watchfulUntil = Instant.MIN;
    private Instant rewrittenUntil = Instant.MIN;
    private Instant backdatedUntil = Instant.MIN;
    private Instant setBackUntil = Instant.MIN;
    private String lastSetBack = "";
    private PathList.@Nullable Builder missing;

    Restores(Member member) {
        this.member = member;
        this.table = member.table();
        this.folder = member.folder();
        table.beforeCommitOfBases(this::renewForBases);
    }

    /** Whether nothing says that the folder has been restored. */
    boolean isIntact() throws IOException {
        return evidenceOf(folder.readMarker()) == Evidence.NONE;
    }

    private Evidence evidenceOf(Folder.Marker marker) {
        FolderEvidence known = table.state().folder();
        Set<Long> found = marker.generations();
        if (table.state().marker() == 0
                || ofFiles == Evidence.RESTORED
                || found.stream().anyMatch(other -> other != known.generation() && other != known.pending()))
            return Evidence.RESTORED;
        // A table of version 0.10 has only the marker's times.
        boolean isLost = marker.stamp() == 0 || (found.isEmpty() && known.generation() != 0);
        if (isLost || ofFiles == Evidence.SUSPECTED) return Evidence.SUSPECTED;
        return marker.stamp() == table.state().marker() || found.contains(known.pending())
                ? Evidence.NONE
                : Evidence.TOUCHED;
    }

    /** Call this before each step. Returns whether it has put the bases in doubt, so that every path has to be examined. */
    boolean check() throws IOException {
        Folder.Marker marker = folder.readMarker();
        Evidence evidence = evidenceOf(marker);
        if (evidence == Evidence.NONE) {
            if (!marker.generations().equals(Set.of(table.state().folder().generation()))) renew();
            return false;
        }
        boolean isFirst = table.state().marker() == 0;
        doubt("", /* isRestored= */ evidence == Evidence.RESTORED);
        if (evidence == Evidence.RESTORED) table.update(state -> state.aboutToSend(null));
        mark(table, folder);
        ofFiles = Evidence.NONE;
        if (isFirst) return true;
        if (evidence != Evidence.TOUCHED)
            watchfulUntil = member.time().instant().plus(PATIENCE);
        if (evidence == Evidence.RESTORED) folder.tellRestored();
        return true;
    }

    /** Puts the bases below a folder in doubt. */
    void doubt(String path, boolean isRestored) {
        chooseRule(isRestored);
        table.below(path).forEach(row -> {
            if (row.base().exists())
                table.put(row.with(doubted(row.base(), isRestored)).with(Local.UNSEEN));
            else if (row.disk().entry() != null) table.put(row.with(Local.UNSEEN));
            table.commitIfLarge();
        });
    }

    /** The first rule stays while any base is still in doubt by it. */
    private void chooseRule(boolean isRestored) {
        boolean isSevere = isRestored
                || (table.state().folder().isRestored()
                        && table.below("").anyMatch(row -> row.base().isDoubted()));
        table.update(state -> state.with(state.folder().restored(isSevere)));
    }

    /** A restored table does not know any more which entries the others have. */
    private static Base doubted(Base base, boolean isRestored) {
        return isRestored
                ? base.doubted()
                : new Base(base.revision(), base.identity(), /* isDoubted= */ true, base.unsent());
    }

    /** Commits the table, and makes the folder its own. A restored table's pending generation may be in a backup, so this takes another. */
    public static void mark(PathTable table, Folder folder) throws IOException {
        table.update(state -> state.with(state.folder().marked(state.folder().generation(), folder.newGeneration())));
        table.commit(/* isDurable= */ true);
        writePending(table, folder);
        table.commit(/* isDurable= */ true);
    }

    /** Makes all earlier copies of the table and of the folder recognisable, unless the folder is in doubt. */
    void renew() throws IOException {
        if (!isIntact()) return;
        if (table.state().folder().pending() == 0) mark(table, folder);
        else if (renewForBases()) table.commit(/* isDurable= */ true);
    }

    /** Returns whether the marker has changed. One that cannot be written, as on a read-only disk, keeps its generation until it can. */
    private boolean renewForBases() {
        try {
            if (table.state().folder().pending() == 0 || !isIntact()) return false;
            writePending(table, folder);
            return true;
        } catch (IOException unwritable) {
            return false;
        }
    }

    private static void writePending(PathTable table, Folder folder) throws IOException {
        long pending = table.state().folder().pending();
        // A marker that is deleted at once has the stamp 0, with which the table would pass for a new one.
        long written = folder.writeMarker(pending);
        long stamp = written == 0 ? 1 : written;
        table.update(state -> state.marked(stamp).with(state.folder().marked(pending, folder.newGeneration())));
    }

    /**
     * Looks for a restore that has left the marker alone. Call this with the rows that a look has changed, before they are hashed. An editor
     * makes new files too, so the sign of a copy is a file that has been written again with its former size and time.
     *
     * @return whether a file has an earlier time than its base. It may be part of a restore, so nothing should be published before it is hashed
     */
    boolean inspect(Stream<PathRow> rows) {
        Instant now = member.time().instant();
        List<PathRow> rewritten = new ArrayList<>();
        boolean hasBackdated = false;
        for (PathRow row : (Iterable<PathRow>) rows.filter(Restores::hasChanged)::iterator) {
            FileIdentity former = row.base().identity();
            FileIdentity found = row.disk().identity();
            boolean isBackdated = !isNewer(row) && !hasTimeOf(found, former);
            hasBackdated |= isBackdated;
            if (!folder.keepsFileNumbers(row.path())) continue;
            if (found.sizeBytes() == former.sizeBytes() && hasTimeOf(found, former)) rewritten.add(row);
            if (found.inode() == former.inode() && isBackdated) backdatedUntil = now.plus(PATIENCE);
        }
        if (!rewritten.isEmpty()) rewrittenUntil = now.plus(PATIENCE);
        if (!rewritten.isEmpty() && areAllFilesNew() && rewritten.stream().anyMatch(this::isCopy))
            ofFiles = Evidence.RESTORED;
        else if (ofFiles == Evidence.NONE
                && now.isBefore(rewrittenUntil)
                && now.isBefore(backdatedUntil)
                && !now.isBefore(watchfulUntil)) ofFiles = Evidence.SUSPECTED;
        return hasBackdated;
    }

    private static boolean hasChanged(PathRow row) {
        return row.disk().isBlockedBy(Obstacle.OfDisk.UNREAD)
                && hasKnownFile(row)
                && !row.base().isDoubted();
    }

    private static boolean hasKnownFile(PathRow row) {
        return row.base().entry() instanceof PathEntry.File
                && !row.base().identity().equals(Local.NO_IDENTITY);
    }

    /** Some archives keep only whole seconds. */
    private static boolean hasTimeOf(FileIdentity found, FileIdentity former) {
        long nanos = former.modifiedNanos();
        return found.modifiedNanos() == nanos || found.modifiedNanos() == nanos - Math.floorMod(nanos, 1_000_000_000);
    }

    /** A shell's {@code *} passes over the names with a leading dot, so those do not count. */
    private boolean areAllFilesNew() {
        Iterator<PathRow> files = table.below("")
                .filter(row ->
                        hasKnownFile(row) && row.disk().exists() && !row.path().startsWith("."))
                .iterator();
        boolean areNew = files.hasNext();
        while (areNew && files.hasNext()) areNew = folder.isNewToDisk(files.next());
        return areNew;
    }

    /** A rename also leaves a file's size and time as they were, and a path that has gone again passes for a new file. */
    private boolean isCopy(PathRow row) {
        return row.disk().identity().inode() != row.base().identity().inode()
                || folder.examine(row).exists();
    }

    /** Call this with the rows that are about to be planned, before moves are looked for. Returns them as the table then has them. */
    List<PathRow> review(List<PathRow> rows) {
        Instant now = member.time().instant();
        // A user may restore one file for everyone. A second one is the sign of a backup.
        rows.stream().filter(this::isSetBack).map(PathRow::path).forEach(path -> {
            if (now.isBefore(setBackUntil) && !path.equals(lastSetBack) && !now.isBefore(watchfulUntil)) {
                chooseRule(/* isRestored= */ false);
                watchfulUntil = now.plus(PATIENCE);
            }
            setBackUntil = now.plus(PATIENCE);
            lastSetBack = path;
        });
        return rows.stream().map(row -> review(row, now)).toList();
    }

    /** Whether a file has an earlier entry again, and an earlier time. Git and editors give such a file a new time. */
    private boolean isSetBack(PathRow row) {
        return hasKnownFile(row)
                && !row.base().isDoubted()
                && row.disk().entry() instanceof PathEntry.File file
                && row.base().entry() instanceof PathEntry.File former
                && !file.content().equals(former.content())
                && !row.head().has(file)
                && !isNewer(row)
                && isOutdated(row);
    }

    private PathRow review(PathRow row, Instant now) {
        if (!now.isBefore(watchfulUntil) || !row.base().exists() || row.base().isDoubted()) return row;
        if (row.disk().obstacle() != null || row.disk().has(row.base().entry()) || isEdit(row)) return row;
        watchfulUntil = now.plus(PATIENCE);
        table.put(row.with(doubted(row.base(), /* isRestored= */ false)));
        return table.get(row.path());
    }

    /** Ends the doubt about a base that the disk does not have. */
    PathRow withoutDoubt(PathRow row) {
        Base base = row.base();
        if (!base.isDoubted() || row.disk().obstacle() != null) return row;
        boolean isRestored = table.state().folder().isRestored();
        if (!isRestored && base.exists() && isEdit(row))
            return row.with(new Base(base.revision(), base.identity(), /* isDoubted= */ false, base.unsent()));
        if (!isRestored && row.head().exists() && !row.disk().has(row.head().entry()) && table.selects(row)) {
            if (missing == null) missing = new PathList.Builder();
            missing.add(row.path());
        }
        Revision outdated = new Revision(row.disk().entry(), 0, 0, Revision.UNKNOWN_AUTHOR);
        return row.with(Base.of(isOutdated(row) ? outdated : Revision.NONE))
                .with(PathRow.Hold.NONE)
                .agreed();
    }

    /** A change of the executable bit alone leaves a file's time as it was. */
    private boolean isEdit(PathRow row) {
        if (!(row.disk().entry() instanceof PathEntry.File file && row.base().entry() instanceof PathEntry.File former))
            return false;
        return file.content().equals(former.content())
                ? row.disk().identity().inode() == row.base().identity().inode()
                : isNewer(row) && !isOutdated(row);
    }

    /** A base may be dated in the future. It is then as old as its file on this disk. */
    private static boolean isNewer(PathRow row) {
        FileIdentity former = row.base().identity();
        long baseNanos = former.hasChangeTime()
                ? Math.min(former.modifiedNanos(), former.changedNanos())
                : row.base().entry() instanceof PathEntry.File file ? file.modifiedNanos() : Long.MAX_VALUE;
        return row.disk().identity().modifiedNanos() > baseNanos;
    }

    private boolean isOutdated(PathRow row) {
        return row.head().exists()
                && row.disk().entry() instanceof PathEntry.File file
                && member.sources().isFormer(row.path(), file.content());
    }

    /** Call this after each step. It tells the user of the files that are fetched again, once all are known. */
    void tellMissing() {
        if (missing == null || table.count(PathTable.Index.DUE) > 0) return;
        folder.tellMissing(missing.build());
        missing = null;
    }
}
