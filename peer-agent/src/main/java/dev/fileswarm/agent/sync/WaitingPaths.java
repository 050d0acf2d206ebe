package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.WorkFiles;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.sync.disk.Obstacles;
import dev.fileswarm.agent.sync.plan.Mounts;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the paths of a sync that wait, each cause with its remedy. */
final class WaitingPaths {
    /** With more paths of one kind, the status does not tell their causes apart. */
    private static final int MAX_SORTED = 200;

    /** The kinds that end only if the user does something. */
    private static final List<Obstacle.Reason> NEEDING_USER = List.of(
            Obstacle.OfDisk.IGNORED,
            Obstacle.OfDisk.UNREADABLE,
            Obstacle.OfDisk.DISK_CHANGED,
            Obstacle.OfDisk.SPECIAL,
            Obstacle.OfDisk.KEPT_BACK,
            Obstacle.OfDisk.LINK_LEADS_OUTSIDE,
            Obstacle.OfDisk.IMPOSSIBLE_NAME,
            Obstacle.OfPlan.WAS_IGNORED,
            Obstacle.OfPlan.HELD_DELETION,
            Obstacle.OfPlan.HELD_INCOMING_DELETION,
            Obstacle.OfPlan.NOT_WRITABLE,
            Obstacle.OfPlan.IGNORED_FILES_IN_THE_WAY);

    private static final List<Obstacle.Reason> PASSING = List.of(
            Obstacle.OfDisk.UNFINISHED, Obstacle.OfPlan.NO_SOURCE, Obstacle.OfPlan.NO_ROOM, Obstacle.OfPlan.OPEN);

    private static final String IGNORING = "a line in " + ScanOptions.IGNORE_FILE + " leaves a path out";
    private static final String AFTER_CRASH = "after a crash, open and close it once";

    /** With a mount point appended, these are the two values of {@code --allow} that accept its disk. */
    private static final String KEEPING_DISK = "disk:";

    private static final String DELETING_DISK = "deletion:";

    private final SyncRecord sync;
    private final List<WatchStatus.Waiting> causes = new ArrayList<>();
    private final Set<Obstacle.Reason> reasons = new LinkedHashSet<>();

    /** @param mayWrite whether this machine is a reader that the owner has made a writer */
    WaitingPaths(SyncRecord sync, PathTable table, boolean mayWrite) {
        this.sync = sync;
        if (mayWrite) {
            reasons.add(Obstacle.OfPlan.STAYS_LOCAL);
            add(
                    "your edits, although " + sync.artifact().owner() + " has made this machine a writer",
                    Advice.of("to send them from now on: ").command(sync.arguments("sync")));
        }
        Stream.concat(NEEDING_USER.stream(), PASSING.stream()).forEach(reason -> {
            long count = table.count(reason);
            if (count == 0) return;
            reasons.add(reason);
            List<PathRow> rows = table.waitingFor(reason).limit(MAX_SORTED).toList();
            Map<String, List<String>> byDetail = rows.stream()
                    .collect(Collectors.groupingBy(
                            row -> detailOf(count > MAX_SORTED ? rows.getFirst() : row),
                            TreeMap::new,
                            Collectors.mapping(PathRow::path, Collectors.toList())));
            byDetail.forEach((detail, paths) ->
                    add(reason, Printable.escaped(detail), count > MAX_SORTED ? count : paths.size(), paths));
        });
    }

    private static String detailOf(PathRow row) {
        return Objects.requireNonNull(row.waiting()).detail();
    }

    /** The kinds of waiting paths. */
    Set<Obstacle.Reason> reasons() {
        return reasons;
    }

    List<WatchStatus.Waiting> causes() {
        return causes;
    }

    boolean needsUser() {
        return reasons.contains(Obstacle.OfPlan.STAYS_LOCAL) || !Collections.disjoint(reasons, NEEDING_USER);
    }

    /** All causes in one sentence; null if no path waits. */
    @Nullable
    String problem() {
        if (causes.isEmpty()) return null;
        return causes.stream()
                .map(WatchStatus.Waiting::problem)
                .collect(Collectors.joining("; and ", "it syncs everything except ", ""));
    }

    Advice advice() {
        return causes.stream()
                .map(WatchStatus.Waiting::remedy)
                .distinct()
                .reduce((all, next) -> all.and("; ").and(next))
                .orElse(Advice.NONE);
    }

    private void add(Obstacle.Reason reason, String detail, long count, List<String> paths) {
        // The paths of a deletion share one answer, so a few of them are enough.
        boolean isDeletion =
                reason == Obstacle.OfPlan.HELD_DELETION || reason == Obstacle.OfPlan.HELD_INCOMING_DELETION;
        String names = new PathList(count, paths).names(isDeletion ? 5 : PathList.MAX_NOTED);
        String detailed = detail.isEmpty() ? names : names + " (" + detail + ")";
        switch (reason) {
            case Obstacle.OfPlan.HELD_DELETION ->
                add(
                        "a deletion, because it would delete " + Count.of(count, "file") + " on every machine: "
                                + names,
                        Advice.of("to confirm that: ")
                                .command(sync.arguments("push") + " --allow deletion")
                                .and("; to take it back: ")
                                .command("get --history " + ShellWord.of(sync.path())));
            case Obstacle.OfPlan.HELD_INCOMING_DELETION ->
                add(
                        "a version that was pushed without a sync, because it would delete " + Count.of(count, "file")
                                + " here: " + names,
                        Advice.of("to undo that for everyone: ")
                                .command("rollback " + ShellWord.of(sync.target()))
                                .and("; to accept it: ")
                                .command(sync.arguments("sync") + " --allow deletion"));
            case Obstacle.OfDisk.DISK_CHANGED -> paths.forEach(point -> addDisk(point, Mounts.Change.valueOf(detail)));
            case Obstacle.OfDisk.KEPT_BACK ->
                addAllowable(
                        names + describeFinding(detail), IGNORING + "; to publish it: ", allowanceFor(detail, paths));
            case Obstacle.OfPlan.WAS_IGNORED ->
                addAllowable(
                        names + ", which the rules have left out so far, and no longer do",
                        IGNORING + "; to publish it: ",
                        Finding.Kind.EXCLUDED.word());
            case Obstacle.OfDisk.LINK_LEADS_OUTSIDE ->
                add(names + ", because a link must not lead outside the folder", Advice.of(IGNORING));
            case Obstacle.OfDisk.SPECIAL ->
                add(names + ", because sockets, pipes and devices cannot be synced", Advice.of(IGNORING));
            case Obstacle.OfDisk.IMPOSSIBLE_NAME ->
                add(detailed, Advice.of("rename such a path on the machine that has it"));
            case Obstacle.OfDisk.IGNORED ->
                add(
                        names + ", which a .gitignore lists",
                        Advice.of("to leave out what such files list, now and later: ")
                                .command(sync.arguments("sync") + " --gitignore")
                                .and("; to sync it too: ")
                                .command(sync.arguments("sync") + " --no-gitignore"));
            case Obstacle.OfDisk.UNREADABLE -> {
                if (detail.startsWith(Obstacles.UNUSABLE_RULES))
                    add(
                            names + ", because it " + detail,
                            Advice.of("its folder goes on when you have corrected or closed that file"));
                else add(detailed + ", which cannot be read", Advice.of("make it readable for the agent's account"));
            }
            case Obstacle.OfPlan.NOT_WRITABLE ->
                add(
                        detailed + ", which cannot be changed here",
                        Advice.of("make its folder writable for the agent's account"));
            case Obstacle.OfPlan.IGNORED_FILES_IN_THE_WAY ->
                add(
                        names + ", which is to become a file, but has files that are left out",
                        Advice.of("move those files elsewhere"));
            case Obstacle.OfDisk.UNFINISHED -> {
                if (detail.equals(WorkFiles.PENDING_LOG))
                    add(detailed, Advice.of("a database follows when it is closed; " + AFTER_CRASH));
                else
                    addAllowable(
                            detailed,
                            "a file follows when it is finished; to publish it as it is: ",
                            allowanceFor(Finding.Kind.INCOMPLETE.word(), paths));
            }
            case Obstacle.OfPlan.OPEN -> {
                if (detail.isEmpty())
                    add(
                            names + ", which a program has open",
                            Advice.of("the newer version arrives when you close it; " + AFTER_CRASH));
                else add(names + ", which a program may be writing (" + detail + ")", Advice.of(FileUsage.REMEDY));
            }
            case Obstacle.OfPlan.NO_ROOM ->
                add(names + ", for which the disk has no room", Advice.of("it arrives when you have freed some space"));
            case Obstacle.OfPlan.NO_SOURCE ->
                add(
                        names + ", which no machine that is online has",
                        Advice.of("it arrives when " + (detail.isEmpty() ? "a member that has it" : detail)
                                + " can send it"));
            default -> throw new IllegalArgumentException(reason + " is not listed");
        }
    }

    private void addDisk(String point, Mounts.Change change) {
        String problem = switch (change) {
            case CAME -> ", where a disk has been mounted";
            case WENT -> ", whose disk is not mounted";
            case REPLACED -> ", where another disk is mounted than before";
        };
        String command = sync.arguments("sync") + " --allow ";
        Advice remedy = Advice.of(
                        "it goes on when the mounts are as before; to sync what is there now, and fetch the missing files: ")
                .command(command + ShellWord.of(KEEPING_DISK + point))
                .and("; to delete those on every machine instead: ")
                .command(command + ShellWord.of(DELETING_DISK + point));
        causes.add(new WatchStatus.Waiting(
                TreePaths.quote(point) + problem,
                remedy.text(),
                remedy.commands(),
                KEEPING_DISK + point,
                DELETING_DISK + point));
    }

    /** Passes on the answers about mount points that are among a command's allowances. Returns the named paths at which no disk waits. */
    static List<String> answerDisks(List<String> allowed, Replica replica) {
        List<String> unasked = new ArrayList<>();
        for (String word : allowed) {
            boolean deletesMissing = word.startsWith(DELETING_DISK);
            if (!deletesMissing && !word.startsWith(KEEPING_DISK)) continue;
            String point = word.substring((deletesMissing ? DELETING_DISK : KEEPING_DISK).length());
            if (!replica.acceptDisk(point, deletesMissing)) unasked.add(point);
        }
        return unasked;
    }

    private static String describeFinding(String kind) {
        return switch (Finding.Kind.valueOf(kind.toUpperCase(Locale.ROOT))) {
            case RESTRICTED -> ", whose read access is restricted here";
            case PRIVATE -> ", which another private folder has too";
            case EXCLUDED -> ", which an earlier push has left out";
            case NESTED -> ", which is a second copy of the synced folder";
            case NAME -> ", which a line of " + ScanOptions.IGNORE_FILE + " misses by one letter";
            default -> ", which may be secret";
        };
    }

    /** The value of {@code --allow} that publishes a single path, or else all paths of a kind. */
    private static String allowanceFor(String kind, List<String> paths) {
        boolean isNamed = paths.size() == 1
                && !Finding.Kind.isWord(paths.getFirst())
                && !paths.getFirst().startsWith("-");
        return isNamed ? paths.getFirst() : kind;
    }

    private void addAllowable(String problem, String beforeCommand, String allowance) {
        Advice remedy =
                Advice.of(beforeCommand).command(sync.arguments("push") + " --allow " + ShellWord.of(allowance));
        causes.add(new WatchStatus.Waiting(
                problem, remedy.text(), remedy.commands(), allowance, /* allowDeletion= */ null));
    }

    private void add(String problem, Advice remedy) {
        causes.add(new WatchStatus.Waiting(
                problem, remedy.text(), remedy.commands(), /* allow= */ null, /* allowDeletion= */ null));
    }
}
