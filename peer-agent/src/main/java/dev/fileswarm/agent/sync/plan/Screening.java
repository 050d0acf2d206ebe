package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the ignore files to the rows of one round, just before they are planned. It reads those files afresh, after the rows' files were
 * hashed. So what is written after a line is never published, even if the line's event is late.
 *
 * <p>A writer removes the entries that a line names, in a change that also has the line. That change is marked, so that every member keeps
 * its file. A row waits while a colleague's ignore file above it is on its way, since that may name it, or may no longer do so.
 */
@NullMarked
final class Screening {
    private final PathTable table;
    private final Folder folder;
    private final Scanner scanner;
    private final Replica.Role role;
    private final Predicate<String> isFilling;

    /** The rows of the ignore files that apply in each folder. */
    private final Map<String, List<PathRow>> ignoreFiles = new HashMap<>();

    Screening(Member member, Replica.Role role) {
        this.table = member.table();
        this.folder = member.folder();
        this.scanner = new Scanner(table, folder);
        this.role = role;
        this.isFilling = member.isFilling();
    }

    /**
     * Returns the rows that are to be planned, and parks the others or leaves them due.
     *
     * @param removals gets the entries that leave the tag
     */
    List<PathRow> sift(List<PathRow> rows, Draft removals) {
        folder.forgetRules();
        List<String> passed = new ArrayList<>();
        List<String> listed = new ArrayList<>();
        // New files may be the other end of a deletion, and would count as deleted if they came later.
        boolean mayDelay = role == Replica.Role.WRITER && rows.stream().noneMatch(PathRow::isVacated);
        for (PathRow due : rows) {
            PathRow row = table.get(due.path());
            try {
                if (isListed(row)) listed.add(row.path());
                else if (awaitsIgnoreFile(table.get(row.path()))) park(row, Obstacle.OfPlan.DEPENDS);
                else if (!mayDelay || !parkIfFilling(table.get(row.path()))) passed.add(row.path());
            } catch (IOException e) {
                scanner.look(row.path(), /* isDeep= */ false);
                table.park(row.path(), Scanner.obstacleOf(e));
            }
        }
        if (role == Replica.Role.WRITER) lookAtIgnoreFiles(listed);
        listed.reversed().forEach(path -> leaveOut(table.get(path), removals));
        return passed.stream().map(table::get).toList();
    }

    /** Corrects the row, if it has not heard of a line that has come or gone. */
    private boolean isListed(PathRow row) throws IOException {
        if (!row.isTracked() && !row.disk().exists()) return false;
        if (!row.isTracked() && row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED))
            return row.disk().isListed();
        Planner.Step step = Planner.decide(row);
        // The ignore files of a disk that waits for an answer do not count.
        if (step == Planner.Step.READ || new Mounts(table, folder).hides(row.path())) return false;
        // An ignore file that cannot be used would stop its folder on every machine.
        if (step == Planner.Step.SEND && ScanOptions.isIgnoreFile(TreePaths.name(row.path()))) {
            var _ = folder.isListed(row.path(), row.disk().isFolder());
        }
        boolean isListed = scanner.isListed(row);
        if (row.disk().exists() && isListed != row.disk().isListed()) scanner.look(row.path(), /* isDeep= */ false);
        return isListed;
    }

    /** A new or edited file waits only while a member is sending the ignore file, so that a machine that is offline does not delay it. */
    private boolean awaitsIgnoreFile(PathRow row) {
        if (row.disk().isListed()) return true; // an obstacle above it has hidden that its line has gone
        if (!row.disk().exists()) return false;
        boolean mayHaveLeft = !row.head().exists() && (row.base().exists() || row.isGuarded());
        if (!mayHaveLeft && Planner.decide(row) != Planner.Step.SEND) return false;
        return ignoreFilesOf(row)
                .filter(file -> isIncoming(file) && file.head().entry() instanceof PathEntry.File)
                .anyMatch(file ->
                        mayHaveLeft || file.waiting() == null || file.waiting().reason() == Obstacle.OfPlan.FETCHING);
    }

    /** An archive or a copy may bring a project's ignore file last, so a new folder is published once it is complete. */
    private boolean parkIfFilling(PathRow row) {
        if (row.isTracked() || Planner.decide(row) != Planner.Step.SEND) return false;
        PathRow top = table.above(row.path()).stream()
                .filter(above -> !above.isTracked())
                .findFirst()
                .orElse(row);
        if (!top.disk().isOpenFolder() || !isFilling.test(top.path())) return false;
        if (!top.equals(row)) park(row, Obstacle.OfPlan.DEPENDS);
        park(top, Obstacle.OfPlan.FILLING);
        return true;
    }

    private void lookAtIgnoreFiles(List<String> listed) {
        scanner.look(listed.stream()
                .map(table::get)
                .filter(row -> row.head().exists())
                .flatMap(row -> pathsOfIgnoreFiles(TreePaths.parent(row.path())))
                .distinct()
                .toList());
        ignoreFiles.clear();
    }

    private void leaveOut(PathRow row, Draft removals) {
        if (!row.head().exists()) {
            table.put(row.with(Base.NONE)
                    .with(PathRow.Hold.NONE)
                    .guarded(row.disk().exists()));
            park(row, Obstacle.OfPlan.DEPENDS);
        } else if (role == Replica.Role.READER) {
            park(row, Obstacle.OfPlan.UNSELECTED);
        } else if (role == Replica.Role.HELD_UP_WRITER) {
            park(row, Obstacle.OfPlan.UNPUBLISHED);
        } else if (ignoreFilesOf(row).anyMatch(file -> isIncoming(file) || isBeingRead(file))) {
            park(row, Obstacle.OfPlan.DEPENDS);
        } else if (removals.set(row, null)) {
            ignoreFilesOf(row)
                    .filter(file -> Planner.decide(file) == Planner.Step.SEND && !file.isGuarded())
                    .filter(file -> file.disk().entry() instanceof PathEntry.File)
                    .forEach(file -> removals.set(file, file.disk().entry()));
        } else if (!removals.isFull()) {
            park(row, Obstacle.OfPlan.DEPENDS);
        }
    }

    /** Whether the tag has another state of an ignore file, which this machine is going to take. */
    private static boolean isIncoming(PathRow file) {
        return !file.disk().has(file.head().entry())
                && (file.base().isDoubted() || !file.head().has(file.base().entry()))
                && !file.disk().isListed()
                && (file.waiting() == null || file.waiting().reason() != Obstacle.OfPlan.UNSELECTED);
    }

    private static boolean isBeingRead(PathRow file) {
        return Stream.of(Obstacle.OfDisk.UNSEEN, Obstacle.OfDisk.UNREAD, Obstacle.OfDisk.UNFINISHED)
                .anyMatch(file.disk()::isBlockedBy);
    }

    /** An ignore file depends only on those in the folders above its own. */
    private Stream<PathRow> ignoreFilesOf(PathRow row) {
        String parent = TreePaths.parent(row.path());
        boolean isOne = ScanOptions.isIgnoreFile(TreePaths.name(row.path()));
        return ignoreFiles
                .computeIfAbsent(
                        parent,
                        _ -> pathsOfIgnoreFiles(parent)
                                .map(table::get)
                                .filter(file -> file.isTracked() || file.disk().exists())
                                .toList())
                .stream()
                .filter(file -> !TreePaths.isWithin(row.path(), file.path())
                        && !(isOne && TreePaths.parent(file.path()).equals(parent)));
    }

    private static Stream<String> pathsOfIgnoreFiles(String folder) {
        Stream<String> own =
                Stream.of(ScanOptions.IGNORE_FILE, ScanOptions.GITIGNORE).map(name -> TreePaths.child(folder, name));
        return folder.isEmpty() ? own : Stream.concat(own, pathsOfIgnoreFiles(TreePaths.parent(folder)));
    }

    private void park(PathRow row, Obstacle.Reason reason) {
        table.park(row.path(), reason.alone());
    }
}
