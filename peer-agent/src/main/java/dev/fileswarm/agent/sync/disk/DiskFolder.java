package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.content.tree.scan.IgnoreRules;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.WorkFiles;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.rollout.Outcome;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A synced folder on a real disk. One thread uses it, except for {@link #isUnwatched}. */
@NullMarked
public final class DiskFolder implements Folder {
    private static final char UNDECODED = '\ufffd';
    private static final int MAX_NAMED_MISSING = 5;

    /** What the folder needs of its sync. */
    public interface Owner {
        Journal.Terms terms();

        /** The mount points in the sync's record. */
        Collection<String> mounts();

        /** Hears once of each path that is left out. */
        void leftOut(String path, LeftOutReason reason);

        void placed(List<Placement> placements);
    }

    /** What the folder uses. */
    public record Parts(
            Path root,
            PathTable table,
            FileReads reads,
            PathReview review,
            HistoryRecorder history,
            AgentListener listener,
            Owner owner) {}

    private final Parts parts;
    private final Path root;
    private final PathTable table;
    private final IgnoreRules rules;
    private final MarkerFolder marker;
    private final FolderDisks disks;

    public DiskFolder(Parts parts) throws AgentException {
        this.parts = parts;
        this.root = parts.root;
        this.table = parts.table;
        this.marker = new MarkerFolder(root);
        this.disks = parts.reads.disks();
        this.rules = new IgnoreRules(root, FolderScans.like(PushOptions.DEFAULT).withoutEditorFiles());
    }

    /** Call this before each look, since ignore files may have changed or moved. */
    @Override
    public void forgetRules() {
        rules.forget();
        parts.review.forget();
    }

    @Override
    public boolean isListed(String path, boolean isFolder) throws IOException {
        return rules.lists(path, isFolder);
    }

    /** Whether a path lies in a folder that is left out. The table knows only the top of that, so the rest needs no events. */
    public boolean isUnwatched(String path, Predicate<String> isTracked) {
        try {
            for (String above = TreePaths.parent(path); !above.isEmpty(); above = TreePaths.parent(above)) {
                if (rules.reasonIfNew(above, /* isFolder= */ true).isPresent()) return !isTracked.test(above);
            }
            return false;
        } catch (ScanException e) {
            return false;
        }
    }

    Path locate(String path) {
        return locate(root, path);
    }

    static Path locate(Path root, String path) {
        return path.isEmpty() ? root : PathNames.current().locate(root, path);
    }

    /** Returns null if the path is absent. A disk that ignores case may answer for a namesake, which does not count. */
    @Nullable
    FileStatus statusOf(String path) throws IOException {
        FileStatus status = FileStatus.ifExists(locate(path));
        boolean isAmbiguous =
                status != null && table.namesakesOf(path).findAny().isPresent();
        return isAmbiguous && !list(TreePaths.parent(path)).contains(TreePaths.name(path)) ? null : status;
    }

    @Override
    public Local examine(PathRow row) {
        try {
            FileStatus status = statusOf(row.path());
            if (row.isTracked() && rules.isReserved(row.path()))
                return Local.blocked(
                        Obstacle.OfDisk.IMPOSSIBLE_NAME.with("the name is reserved"),
                        /* isFolder= */ false,
                        Local.NO_IDENTITY);
            return status == null ? examineMissing(row) : examine(row, status);
        } catch (IOException e) {
            return Local.blocked(Obstacles.unreadable(e), row.disk().isFolder(), Local.NO_IDENTITY);
        }
    }

    /** On a system without symbolic links, a link counts as present while nothing else has its path. */
    private static boolean carriesLink(PathRow row) {
        return !Ability.SYMBOLIC_LINKS.isAvailable() && row.base().entry() instanceof PathEntry.Link;
    }

    /** A name that is not UTF-8 is listed under a text that does not lead to it. */
    private Local examineMissing(PathRow row) throws IOException {
        if (carriesLink(row)) return Local.of(Objects.requireNonNull(row.base().entry()), Local.NO_IDENTITY);
        String path = row.path();
        boolean isUndecoded = TreePaths.name(path).indexOf(UNDECODED) >= 0
                && list(TreePaths.parent(path)).contains(TreePaths.name(path));
        return isUndecoded
                ? Local.blocked(Obstacle.OfDisk.IMPOSSIBLE_NAME.with("its name is not UTF-8"), false, Local.NO_IDENTITY)
                : Local.ABSENT;
    }

    private Local examine(PathRow row, FileStatus status) throws IOException {
        Local known = row.disk();
        boolean isFolder = status.kind() == FileStatus.Kind.FOLDER;
        Optional<LeftOutReason> leftOut = row.isTracked() ? Optional.empty() : reasonToLeaveOut(row.path(), status);
        if (leftOut.isPresent()) {
            if (!known.isBlockedBy(Obstacle.OfDisk.IGNORED) && !row.isGuarded())
                parts.owner.leftOut(row.path(), leftOut.get());
            boolean isListed = leftOut.get() == LeftOutReason.IGNORED || leftOut.get() == LeftOutReason.GITIGNORED;
            return known.ignored(
                    isListed ? Obstacle.LISTED : Obstacle.OfDisk.IGNORED.alone(), isFolder, status.identity());
        }
        if (!row.isTracked() && rules.awaitsAnswer(row.path(), isFolder))
            return known.ignored(Obstacle.UNANSWERED, isFolder, status.identity());
        Optional<Obstacle> obstacle = row.isTracked() ? Optional.empty() : obstacleToName(row.path());
        if (obstacle.isEmpty() && isFolder) obstacle = obstacleToFolder(row, status);
        if (obstacle.isPresent()) return Local.blocked(obstacle.get(), isFolder, status.identity());
        return switch (status.kind()) {
            case FOLDER -> Local.of(PathEntry.FOLDER, status.identity());
            case SPECIAL -> Local.blocked(Obstacle.OfDisk.SPECIAL.alone(), false, Local.NO_IDENTITY);
            case LINK -> examineLink(row, status);
            case FILE -> {
                // An unfinished file is probed instead, so that each line of a log does not change the table.
                boolean isJudged = known.entry() instanceof PathEntry.File
                        || known.isBlockedBy(Obstacle.OfDisk.KEPT_BACK)
                        || known.isBlockedBy(Obstacle.OfDisk.UNREADABLE);
                boolean isKnown = known.isBlockedBy(Obstacle.OfDisk.UNFINISHED)
                        || (isJudged && known.identity().equals(status.identity()));
                if (isKnown) yield known;
                yield known.entry() instanceof PathEntry.File file && isOnlyRenumbered(row, status)
                        ? Local.of(file, status.identity())
                        : Local.unread(status.identity());
            }
        };
    }

    /** Some disks number their files anew when they are mounted again, and keep no ctime. */
    private boolean isOnlyRenumbered(PathRow row, FileStatus status) {
        FileIdentity former = row.disk().identity();
        FileIdentity found = status.identity();
        return found.sizeBytes() == former.sizeBytes()
                && found.modifiedNanos() == former.modifiedNanos()
                && (found.changedNanos() == former.changedNanos() || found.changedNanos() == found.modifiedNanos())
                && !disks.keptAt(row.path(), status).fileNumbers()
                && !parts.reads.hasHadEvent(row.path());
    }

    private Optional<LeftOutReason> reasonToLeaveOut(String path, FileStatus status) throws IOException {
        Optional<LeftOutReason> reason = rules.reasonIfNew(path, status.kind() == FileStatus.Kind.FOLDER);
        return reason.equals(Optional.of(LeftOutReason.DATABASE_LOG)) && delaysItsDatabase(path)
                ? Optional.empty()
                : reason;
    }

    /** Such a log counts as unfinished, so that the status shows that the others lack its transactions. */
    private boolean delaysItsDatabase(String log) throws IOException {
        return WorkFiles.isPendingLog(locate(log))
                && rules.reasonIfNew(log.substring(0, log.lastIndexOf('-')), /* isFolder= */ false)
                        .isEmpty();
    }

    private Optional<Obstacle> obstacleToName(String path) throws IOException {
        Optional<String> problem =
                PathNames.current().problemWith(String.valueOf(locate(path).getFileName()));
        if (!TreePaths.isWithinLimits(path)) problem = Optional.of("its path is too long or too deep");
        if (problem.isEmpty()) problem = findRival(path).map(DiskFolder::describeNamesake);
        return problem.map(Obstacle.OfDisk.IMPOSSIBLE_NAME::with);
    }

    /** The namesake in the same folder that has the name already, or is about to get it. A rename may have changed only the case. */
    private Optional<PathRow> findRival(String path) throws IOException {
        String parent = TreePaths.parent(path);
        for (PathRow other : table.namesakesOf(path).toList()) {
            boolean isRival = other.disk().exists()
                    ? !other.disk().isBlockedBy(Obstacle.OfDisk.IMPOSSIBLE_NAME)
                            && list(parent).contains(TreePaths.name(other.path()))
                    : other.wanted() != null;
            if (isRival && TreePaths.parent(other.path()).equals(parent)) return Optional.of(other);
        }
        return Optional.empty();
    }

    private static String describeNamesake(PathRow other) {
        return "its name differs from " + TreePaths.quote(TreePaths.name(other.path())) + " only by case or accents";
    }

    private Optional<Obstacle> obstacleToFolder(PathRow row, FileStatus status) throws IOException {
        Path location = locate(row.path());
        boolean isNew = !row.isTracked()
                && !row.disk().isOpenFolder()
                && parts.owner.terms().sharesCopies();
        // A folder that was only moved is published already.
        if (!isNew
                || table.sourcesOf(row.with(Local.of(PathEntry.FOLDER, status.identity())))
                        .findAny()
                        .isPresent()) return Optional.empty();
        return parts.review.objectionTo(row.path(), /* isNew= */ true, location, status);
    }

    private Local examineLink(PathRow row, FileStatus status) throws IOException {
        String target = PathNames.current().treePath(Files.readSymbolicLink(locate(row.path())));
        PathEntry.Link link = new PathEntry.Link(target);
        if (target.indexOf(UNDECODED) >= 0)
            return Local.blocked(
                    Obstacle.OfDisk.IMPOSSIBLE_NAME.with("its target is not UTF-8"), false, status.identity());
        return row.base().revision().has(link) || Obstacles.staysInside(row.path(), target)
                ? Local.of(link, status.identity())
                : Local.blocked(Obstacle.OfDisk.LINK_LEADS_OUTSIDE.alone(), false, status.identity());
    }

    @Override
    public Collection<String> list(String path) throws IOException {
        if (path.isEmpty()) disks.readMountPoints();
        Set<String> names = namesIn(locate(path));
        if (!Ability.SYMBOLIC_LINKS.isAvailable())
            table.children(path).filter(DiskFolder::carriesLink).forEach(row -> names.add(TreePaths.name(row.path())));
        return names;
    }

    static Set<String> namesIn(Path folder) throws IOException {
        Set<String> names = new TreeSet<>(TreePaths::compare);
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            children.forEach(child -> names.add(PathNames.current().treePath(child.getFileName())));
        } catch (DirectoryIteratorException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return names;
    }

    boolean hasUnknownNames(String folder) throws IOException {
        return namesIn(locate(folder)).stream()
                .map(name -> table.get(TreePaths.child(folder, name)))
                .anyMatch(row -> !row.disk().exists());
    }

    @Override
    public Collection<String> pendingPaths() {
        return parts.reads.changes().peek();
    }

    @Override
    public void read(PathRow row) {
        parts.reads.add(row);
    }

    /** A colleague's entry is untrusted input. */
    Optional<Obstacle> obstacleToPlacing(String path, @Nullable PathEntry next) throws IOException {
        if (next == null) return Optional.empty();
        if (next instanceof PathEntry.Link link && !Obstacles.staysInside(path, link.target()))
            return Optional.of(Obstacle.OfDisk.LINK_LEADS_OUTSIDE.alone());
        if (rules.isReserved(path) || !TreePaths.isWithinLimits(path))
            return Optional.of(Obstacle.OfDisk.IMPOSSIBLE_NAME.with("the name is reserved, or too deep"));
        Optional<PathRow> namesake = table.namesakesOf(path)
                .filter(other -> other.disk().exists() && other.head().exists())
                .findFirst();
        boolean collides = namesake.isPresent() && statusOf(path) == null && FileStatus.ifExists(locate(path)) != null;
        return namesake.filter(_ -> collides)
                .map(other -> Obstacle.OfDisk.IMPOSSIBLE_NAME.with(describeNamesake(other)));
    }

    /**
     * Whether no link or file lies above a path.
     *
     * @param folders those that have been checked; this adds to them
     */
    boolean isInRealFolder(String path, Set<String> folders) throws IOException {
        String parent = TreePaths.parent(path);
        if (parent.isEmpty() || folders.contains(parent)) return true;
        return isInRealFolder(parent, folders)
                && Files.isDirectory(locate(parent), LinkOption.NOFOLLOW_LINKS)
                && folders.add(parent);
    }

    static boolean isAsKnown(@Nullable FileStatus found, PathRow row) {
        if (found == null)
            return !row.disk().exists()
                    || (carriesLink(row) && row.disk().has(row.base().entry()));
        return found.kind() == FileStatus.Kind.FOLDER
                ? row.disk().isFolder()
                : found.identity().equals(row.disk().identity());
    }

    @Override
    public List<Outcome> place(List<Placement> placements) throws IOException, InterruptedException {
        return place(placements, parts.owner.terms());
    }

    @Override
    public List<Outcome> release(List<Placement> removals) throws IOException, InterruptedException {
        Journal.Terms usual = parts.owner.terms();
        return place(
                removals,
                new Journal.Terms(
                        null, usual.version(), usual.isPrivate(), usual.force(), usual.label(), usual.sharesCopies()));
    }

    private List<Outcome> place(List<Placement> placements, Journal.Terms terms)
            throws IOException, InterruptedException {
        List<Outcome> outcomes = new Placer(this, parts, placements).run(terms);
        rules.forget();
        parts.owner.placed(IntStream.range(0, placements.size())
                .filter(number -> outcomes.get(number) instanceof Outcome.Done)
                .mapToObj(placements::get)
                .toList());
        return outcomes;
    }

    @Override
    public Outcome rename(PathRow from, String to) {
        Path source = locate(from.path());
        Path target = locate(to);
        try {
            Set<String> folders = new HashSet<>();
            if (!isInRealFolder(from.path(), folders)
                    || !isInRealFolder(to, folders)
                    || !isAsKnown(statusOf(from.path()), from)) return new Outcome.Stale();
            if (rules.isReserved(to)) return new Outcome.Failed(Obstacle.OfDisk.IMPOSSIBLE_NAME.alone());
            if (WorkFiles.holdsPath(source)) return new Outcome.Failed(Obstacle.OfPlan.OPEN.alone());
            // Between two disks, a move would be a copy.
            if (!FileInspector.current().isSameDisk(source.resolveSibling(""), target.resolveSibling("")))
                return new Outcome.Failed(Obstacle.OfPlan.NOT_WRITABLE.with("it lies on another disk"));
            // Where the disk takes both names for one, the source itself has the target's name.
            boolean isRespelling = TreePaths.folded(from.path()).equals(TreePaths.folded(to))
                    && Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                    && !list(TreePaths.parent(to)).contains(TreePaths.name(to));
            StepProbe.step(target);
            if (isRespelling) DurableFiles.renameUnsynced(source, target);
            else Disk.current().renameToFreeName(source, target);
            StepProbe.step(target);
            if (isRespelling && !list(TreePaths.parent(to)).contains(TreePaths.name(to)))
                return new Outcome.Failed(Obstacle.OfPlan.NOT_WRITABLE.with("the disk keeps the former spelling"));
            rules.forget();
            Stream.of(source, target)
                    .map(path -> path.resolveSibling(""))
                    .distinct()
                    .forEach(DurableFiles::syncFolder);
            FileIdentity moved = FileIdentity.of(target, LinkOption.NOFOLLOW_LINKS);
            PathEntry entry = from.disk().entry();
            boolean isKnown = from.disk().isFolder()
                    || from.disk().identity().withoutChangeTime().matches(moved);
            return new Outcome.Done(entry != null && isKnown ? Local.of(entry, moved) : Local.UNSEEN);
        } catch (IOException e) {
            return new Outcome.Failed(Obstacles.notWritable(e));
        }
    }

    @Override
    public Marker readMarker() throws IOException {
        return marker.read(disks.keepsFileNumbers(""));
    }

    @Override
    public long newGeneration() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    @Override
    public long writeMarker(long generation) throws IOException {
        marker.write(generation);
        return readMarker().stamp();
    }

    @Override
    public boolean keepsFileNumbers(String path) {
        return disks.keepsFileNumbers(path);
    }

    @Override
    public boolean isNewToDisk(PathRow row) {
        return disks.isNew(row.path(), row.base().identity());
    }

    @Override
    public void tellRestored() {
        parts.listener.on(new AgentEvent.Warning(
                root + " or this machine's home looks restored from a backup, so missing and outdated files are"
                        + " fetched again, and any other file that differs becomes a conflict copy"));
    }

    @Override
    public void tellMissing(PathList paths) {
        parts.listener.on(
                new AgentEvent.Warning(
                        "the sync of " + root + " fetches " + paths.names(MAX_NAMED_MISSING)
                                + " again, because the folder may have been restored from a backup: its "
                                + OwnFiles.SYNC_PREFIX
                                + " was changed or removed, or files were copied over it; to delete or revert such a file, wait ten seconds, and do that again without touching the marker"));
    }

    @Override
    public Collection<String> mountPoints() {
        return disks.readMountPoints();
    }

    @Override
    public Collection<String> formerMountPoints() {
        return disks.pointsAmong(parts.owner.mounts());
    }

    @Override
    public @Nullable String diskAt(String path, boolean isFolder) {
        return disks.diskAt(path, isFolder);
    }

    /** Deletes what a sync has put into a folder. */
    public static void unmark(Path root) throws IOException {
        new Staging(root).delete();
        Folders.deleteRecursively(new MarkerFolder(root).location());
    }
}
