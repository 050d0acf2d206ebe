package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TimestampGuard;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.displaced.Displacement;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.WorkFiles;
import dev.fileswarm.agent.content.tree.staging.DiskSync;
import dev.fileswarm.agent.content.tree.staging.FilesInUse;
import dev.fileswarm.agent.history.Replacement;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Places one batch of entries in a synced folder. A file is exchanged with the one at its path, and history then judges what came out. A
 * path that fails does not stop the others. Not thread-safe.
 */
@NullMarked
final class Placer {
    private static final int READ_BITS = 0444;
    private static final int SEARCH_BITS = 0111;
    private static final int OWNER_BITS = 0700;
    private static final int MAX_EQUAL_FILES = 16;
    private static final FileAttribute<?>[] PLAIN = FileAccess.current().initialPermissions(0666);

    private final DiskFolder disk;
    private final DiskFolder.Parts parts;
    private final Staging staging;
    private final FilesInUse inUse;
    private final List<Job> jobs = new ArrayList<>();

    private final class Job {
        final int number = jobs.size();
        final PathRow row;
        final @Nullable PathEntry next;
        final Path location;

        /** The file that is to be placed. */
        @Nullable
        Path source;

        FileIdentity identity = Local.NO_IDENTITY;
        int mode;
        Folder.@Nullable Outcome refusal;

        Job(Folder.Placement placement) {
            this.row = placement.row();
            this.next = placement.next();
            this.location = disk.locate(row.path());
        }

        Expectation expected() {
            long stamp = row.disk().exists() ? Expectation.stampOf(row.disk().identity()) : Expectation.ABSENT;
            return new Expectation(
                    row.path(),
                    row.path(),
                    EntryText.ofChange(row.disk().entry()),
                    EntryText.ofChange(next),
                    stamp,
                    /* isFormer= */ true,
                    /* isConflict= */ false);
        }

        /** The link that places such a file fails if the path is taken, so nothing has to look at the path before. */
        boolean isNewFile() {
            return next instanceof PathEntry.File && !row.disk().exists();
        }

        boolean displaces() {
            return refusal == null && row.disk().exists() && !row.disk().isFolder();
        }
    }

    private interface Stage {
        void run(Job job) throws IOException;
    }

    Placer(DiskFolder disk, DiskFolder.Parts parts, List<Folder.Placement> placements) {
        this.disk = disk;
        this.parts = parts;
        this.staging = new Staging(parts.root());
        placements.forEach(placement -> jobs.add(new Job(placement)));
        FileUsage usage = FileUsage.current();
        usage.expect(jobs.stream().filter(Job::displaces).map(job -> job.location));
        this.inUse = FilesInUse.among(path -> parts.table().get(path).isTracked(), usage);
    }

    List<Folder.Outcome> run(Journal.Terms terms) throws IOException, InterruptedException {
        Modes.Builder modes = new Modes.Builder();
        forEach(job -> check(job, modes));
        forEach(this::prepare);
        List<Path> sources = jobs.stream()
                .filter(job -> job.refusal == null)
                .map(job -> job.source)
                .filter(Objects::nonNull)
                .toList();
        if (!sources.isEmpty()) DiskSync.sync(staging.folder(), sources);

        try (Replacement replacement = new Replacement(
                parts.history(), parts.root(), terms, modes.build(/* isTypical= */ false), parts.listener())) {
            Displacement displacement = replacement.displacement();
            forEach(job -> {
                if (job.displaces()) displacement.expect(job.number, job.expected());
            });
            displacement.begin();
            Set<String> folders = new HashSet<>();
            forEach(job -> {
                if (disk.isInRealFolder(job.row.path(), folders)) change(job, displacement, folders);
                else job.refusal = new Folder.Outcome.Stale();
            });
            DiskSync.syncFolders(parts.root(), displacement.changedFolders(), displacement.isOnOneMount());
            replacement.settle();
        }
        List<Folder.Outcome> outcomes = new ArrayList<>();
        for (Job job : jobs) outcomes.add(finish(job));
        return outcomes;
    }

    private void forEach(Stage stage) throws InterruptedException {
        for (Job job : jobs) {
            try {
                if (job.refusal == null) stage.run(job);
            } catch (IOException e) {
                if (Thread.interrupted()) throw new InterruptedException("the sync has ended");
                job.refusal = new Folder.Outcome.Failed(Obstacles.notWritable(e));
            }
        }
    }

    private void check(Job job, Modes.Builder modes) throws IOException {
        FileStatus found = job.isNewFile() ? null : disk.statusOf(job.row.path());
        Optional<Obstacle> obstacle = disk.obstacleToPlacing(job.row.path(), job.next);
        if (obstacle.isEmpty()
                && found != null
                && found.kind() == FileStatus.Kind.FILE
                && (WorkFiles.holdsPath(job.location) || inUse.contains(job.row.path(), job.location)))
            obstacle = Optional.of(Obstacle.OfPlan.OPEN.with(inUse.problem().orElse("")));
        if (obstacle.isPresent()) job.refusal = new Folder.Outcome.Failed(obstacle.get());
        else if (!DiskFolder.isAsKnown(found, job.row)) job.refusal = new Folder.Outcome.Stale();
        else if (found != null) modes.add(job.row.path(), found);
    }

    /** Two paths must not share an inode, so only the last one that wants a content gets the staged file itself. */
    private void prepare(Job job) throws IOException {
        if (!(job.next instanceof PathEntry.File file)) return;
        Path staged = staging.fileOf(file.content());
        boolean isShared = parts.table().wanting(file.content()).limit(2).count() > 1;
        Path source = isShared || file.content().sizeBytes() == 0 ? staging.newDraft() : staged;
        job.source = source;
        if (file.content().sizeBytes() == 0) {
            staging.create();
            Files.createFile(source, PLAIN);
        } else if (isShared) {
            Files.copy(staged, source);
        }
        Files.setLastModifiedTime(source, timeOf(file, job.row.disk()));
        FileStatus status = FileStatus.of(source);
        job.identity = status.identity();
        int mode = status.mode() & Modes.ALL;
        int wantedMode = file.isExecutable() ? mode | ((mode & READ_BITS) >> 2) : mode & ~(READ_BITS >> 2);
        if (!job.row.disk().exists()) wantedMode &= accessToFormerPath(file.content());
        job.mode = wantedMode;
        if (wantedMode != mode) FileAccess.current().setPermissions(source, wantedMode);
    }

    /** A file that a colleague has moved may arrive as a copy. It must not get more readers than it has at the path that it leaves. */
    private int accessToFormerPath(ContentId content) throws IOException {
        PathRow former = parts.table()
                .holding(content)
                .limit(MAX_EQUAL_FILES)
                .filter(row -> !row.disk().has(row.head().entry()))
                .findFirst()
                .orElse(null);
        if (former == null || content.sizeBytes() == 0) return Modes.ALL;
        int access = FileStatus.find(disk.locate(former.path()))
                .map(FileStatus::mode)
                .orElse(Modes.ALL);
        for (PathRow above : parts.table().above(former.path())) {
            int mode = FileStatus.find(disk.locate(above.path()))
                    .map(FileStatus::mode)
                    .orElse(Modes.ALL);
            access &= (mode & SEARCH_BITS) * 0b111; // all bits of each class that may enter the folder
        }
        return access | OWNER_BITS;
    }

    /**
     * A changed file that is no newer than the one that it replaces gets the time of its arrival, or {@code make} would not notice it. A
     * replaced file that was dated ahead counts as from the time of its own arrival.
     */
    private static FileTime timeOf(PathEntry.File file, Local replaced) {
        FileIdentity former = replaced.identity();
        long formerNanos = former.hasChangeTime()
                ? Math.min(former.modifiedNanos(), former.changedNanos())
                : former.modifiedNanos();
        boolean isChange = replaced.exists()
                && !(replaced.entry() instanceof PathEntry.File other
                        && other.content().equals(file.content()));
        OptionalLong nanos = file.diskNanos();
        if (nanos.isEmpty() || (isChange && nanos.getAsLong() <= formerNanos)) return FileTime.from(Instant.now());
        // Before 1970, the JDK sets only whole seconds.
        Instant time = Instant.ofEpochSecond(0, nanos.getAsLong());
        return FileTime.from(time.isBefore(Instant.EPOCH) ? time.truncatedTo(ChronoUnit.SECONDS) : time);
    }

    private void change(Job job, Displacement displacement, Set<String> folders) throws IOException {
        if (job.isNewFile()) {
            // The event of an ignore file makes the sync look at the paths that it names.
            if (!ScanOptions.isIgnoreFile(TreePaths.name(job.row.path())))
                parts.reads().changes().expectOwn(job.row.path(), job.identity, job.mode);
            if (displacement.tryAdd(job.location, Objects.requireNonNull(job.source))) return;
            if (disk.statusOf(job.row.path()) != null) {
                job.refusal = new Folder.Outcome.Stale();
                return;
            }
        }
        if (job.row.disk().isFolder()) {
            folders.remove(job.row.path());
            displacement.changed(job.location.resolveSibling(""));
            if (!Displacement.deleteIfAbandoned(job.location)) {
                job.refusal = disk.hasUnknownNames(job.row.path())
                        ? new Folder.Outcome.Stale()
                        : new Folder.Outcome.Failed(Obstacle.OfPlan.LEFT_OVER.alone());
                return;
            }
        }
        switch (job.next) {
            case null -> displacement.remove(job.number, job.expected());
            case PathEntry.Folder _ -> displacement.createFolder(job.number, job.expected());
            case PathEntry.Link _ -> displacement.write(job.number, job.expected(), job.location, (_, _) -> {});
            case PathEntry.File file ->
                displacement.write(
                        job.number,
                        job.expected(),
                        Objects.requireNonNull(job.source),
                        (incoming, replaced) ->
                                Permissions.inherit(incoming, replaced, file.isExecutable(), Modes.ALL));
        }
    }

    /** Reads the identity last, since each name that a file loses changes its ctime. */
    private Folder.Outcome finish(Job job) throws IOException {
        if (job.refusal != null) {
            if (job.source != null
                    && job.next instanceof PathEntry.File file
                    && !job.source.equals(staging.fileOf(file.content()))) Files.deleteIfExists(job.source);
            return job.refusal;
        }
        if (job.source != null) Disk.current().delete(job.source);
        if (job.next == null) return new Folder.Outcome.Done(Local.ABSENT);
        if (job.next instanceof PathEntry.Link && !Ability.SYMBOLIC_LINKS.isAvailable())
            return new Folder.Outcome.Done(Local.of(job.next, Local.NO_IDENTITY));
        FileStatus found = FileStatus.find(job.location).orElse(null);
        boolean isPlaced = found != null
                && (job.source == null
                        || (job.identity.withoutChangeTime().matches(found.identity()) && !isRacy(found.identity())));
        return new Folder.Outcome.Done(
                isPlaced ? Local.of(job.next, Objects.requireNonNull(found).identity()) : Local.UNSEEN);
    }

    /** A disk that keeps only whole seconds gives a save right after the placement the same identity, so the file has to be hashed. */
    private static boolean isRacy(FileIdentity placed) {
        TimestampGuard guard = new TimestampGuard();
        guard.note(placed);
        return placed.changedNanos() % 1_000_000_000 == 0 && !guard.isSettledAt(Instant.now());
    }
}
