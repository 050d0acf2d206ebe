package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.scan.FolderCache;
import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The update step of a running sync, and what its status shows of that. One thread runs the steps, and any may read the rest.
 *
 * <p>A failed update never ends the sync. It is tried again, and the status names its cause meanwhile.
 */
final class SyncReceiver implements SyncedFolder.StateHolder {
    private static final Logger log = LoggerFactory.getLogger(SyncReceiver.class);

    /** Stores a changed record durably. */
    interface Saver {
        void save(WatchRecord record) throws IOException;
    }

    private final WatchParts parts;
    private final WatchTiming timing;
    private final Supplier<WatchRecord> record;
    private final Saver saver;
    private final FolderCache cache;

    private volatile @Nullable AgentException problem;
    private volatile @Nullable Long behind;
    private volatile List<String> conflicts = List.of();
    private volatile boolean hasReadTag;

    /** The open files that keep their former versions. */
    private volatile List<String> deferred = List.of();

    /** The version whose conflict copies are listed. */
    private long listed;

    /** The version that has had no source since {@link #lostNanos}; 0 for none. */
    private long lost;

    private long lostNanos;
    private String pusher = "";
    private long skipped;
    private boolean hasSwept;

    SyncReceiver(WatchParts parts, WatchTiming timing, Supplier<WatchRecord> record, Saver saver, FolderCache cache) {
        this.cache = cache;
        this.parts = parts;
        this.timing = timing;
        this.record = record;
        this.saver = saver;
    }

    /** Why the folder does not get the tag's version. */
    @Nullable
    AgentException problem() {
        return problem;
    }

    /** Whether that problem ends without the user's help, or when the user closes a file. */
    boolean isWaiting() {
        AgentException cause = problem;
        return cause != null
                && (cause.is(ErrorCode.NO_SOURCE)
                        || cause.is(ErrorCode.FILE_EXISTS)
                        || cause.is(ErrorCode.HISTORY_IN_THE_WAY)
                        || cause.is(ErrorCode.TRACKER_UNREACHABLE));
    }

    /** Whether a sync may lack a version. */
    boolean isPending() {
        return record.get().sync() != null && (!hasReadTag || behind != null);
    }

    /** The tag's version, if the folder lacks it. */
    @Nullable
    Long behind() {
        return behind;
    }

    List<String> conflicts() {
        return conflicts;
    }

    List<String> deferred() {
        return deferred;
    }

    /** Whether a program has closed a deferred file, so that the next update can go on with it. */
    boolean hasClosedFile() throws InterruptedException {
        try {
            return !deferred.isEmpty()
                    && new SyncedFolder(parts, record.get().settings())
                            .listDeferredInUse()
                            .isEmpty();
        } catch (IOException e) {
            return true; // the update reports it
        }
    }

    /** The version that the next push may go past; 0 for none. */
    long skipped() {
        return skipped;
    }

    /** The tag has this folder's version now. */
    void pushed() {
        skipped = 0;
        behind = null;
        problem = null;
    }

    WatchMachine.Arrival update() throws InterruptedException {
        try {
            WatchMachine.Arrival arrival =
                    tryUpdate(new SyncedFolder(parts, record.get().settings()));
            if (arrival != WatchMachine.Arrival.SKIPPED) problem = null;
            return arrival;
        } catch (AgentException e) {
            problem = explain(e);
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) throw new InterruptedException("the sync has ended");
            problem = DiskProblems.explain(e).orElseGet(() -> {
                log.warn("cannot update {}", record.get().settings().path(), e);
                return ErrorCode.FOLDER_NOT_WATCHED.exception("the update has failed: " + e, "it is tried again");
            });
        }
        return WatchMachine.Arrival.FAILED;
    }

    private WatchMachine.Arrival tryUpdate(SyncedFolder folder)
            throws AgentException, IOException, InterruptedException {
        skipped = 0;
        WatchGuard guard = new WatchGuard(parts, record.get());
        guard.requireFolder();
        guard.recoverLostPush();
        ArtifactVersion tag = folder.readTag();
        Ancestry ancestry = folder.readAncestry()
                .orElseThrow(() -> ErrorCode.NOT_CURRENT.exception(
                        "the home has lost the folder's record",
                        Advice.ofCommand(folder.settings().syncCommand() + " --keep-both")));
        KnownVersion wanted = KnownVersion.of(tag);
        boolean isCurrent = ancestry.isAt(wanted)
                || (ancestry.endsWith(wanted) && !folder.listDeferredInUse().isEmpty());
        behind = isCurrent ? null : (Long) tag.number();
        pusher = tag.pushedBy();
        hasReadTag = true;
        // A reader stays one until its user confirms, because its edits were never meant for the others.
        if (get().role() == SyncRole.WRITER) set(get().as(folder.readRole()));
        try {
            SyncState next = isCurrent ? get() : receive(folder, ancestry, tag);
            save(record.get().basedOn(tag).with(isShared(tag) ? next.sharing(tag.number()) : next));
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NO_SOURCE) || !isLostForLong(tag) || get().role() == SyncRole.READER) throw e;
            if (!folder.maySkip(folder.readAncestry().orElse(ancestry), tag)) throw e;
            skipped = tag.number();
            return WatchMachine.Arrival.SKIPPED;
        }
        deferred = folder.listDeferredInUse();
        if (listed != tag.number()) conflicts = folder.listConflicts();
        listed = tag.number();
        if (!hasSwept)
            LeftFile.deleteStagedFor(
                    folder.settings().folder()); // of a version that was being fetched before a restart
        hasSwept = true;
        // A deferred file may have been closed already.
        if (deferred.isEmpty() && !folder.readAncestry().orElse(ancestry).isAt(wanted))
            return WatchMachine.Arrival.FAILED;
        behind = null;
        return isCurrent ? WatchMachine.Arrival.CURRENT : WatchMachine.Arrival.UPDATED;
    }

    private SyncState receive(SyncedFolder folder, Ancestry ancestry, ArtifactVersion tag)
            throws AgentException, IOException, InterruptedException {
        FetchOptions options =
                FetchOptions.givingUpAfter(Math.max(1, TimeUnit.NANOSECONDS.toSeconds(2 * timing.settleNanos())));
        SyncedFolder.Followed followed = folder.follow(ancestry, tag, this, options, _ -> {});
        log.info("updated {} to {}", folder.settings().path(), tag.reference());
        // The events of the update may still be on their way.
        TreeChanges changes = followed.changes();
        if (changes.count() > PathList.MAX_PATHS) cache.clear();
        Stream.of(changes.added(), changes.changed(), changes.removed())
                .flatMap(list -> list.paths().stream())
                .forEach(path ->
                        cache.touch(PathNames.current().locate(folder.settings().folder(), path)));
        return followed.state();
    }

    private boolean isShared(ArtifactVersion version) {
        return !version.pushedBy().equalsIgnoreCase(parts.sync().machine().value())
                || Objects.requireNonNullElse(version.completeCopies(), 0) > 1;
    }

    private boolean isLostForLong(ArtifactVersion tag) {
        boolean isLost = Objects.equals(tag.completeCopies(), 0);
        if (!isLost || lost != tag.number()) lostNanos = System.nanoTime();
        lost = isLost ? tag.number() : 0;
        return isLost && System.nanoTime() - lostNanos >= timing.skipNanos();
    }

    static String describeLost(String pusher, long version) {
        return pusher + " has pushed v" + version + ", and no machine that is online has it";
    }

    /** The advice of a download is for a person who has typed {@code get}. */
    private AgentException explain(AgentException failure) {
        WatchRecord.Settings settings = record.get().settings();
        if (failure.is(ErrorCode.NO_SOURCE))
            return failure.reworded(
                    describeLost(pusher, Objects.requireNonNullElse(behind, lost)),
                    Advice.of(
                            "it arrives when " + pusher + " is back"
                                    + (get().role() == SyncRole.READER
                                            ? ""
                                            : "; your edits wait for about two minutes, and then go to the writers that are online")));
        if (failure.is(ErrorCode.FILE_EXISTS))
            return failure.reworded(failure.getMessage(), Advice.of("the sync goes on when they are closed"));
        if (failure.is(ErrorCode.HISTORY_IN_THE_WAY))
            return failure.reworded(
                    failure.getMessage(),
                    Advice.of("the sync goes on when there is room; to let history give way now: ")
                            .command(settings.updateCommand() + " --allow history"));
        if (failure.kind() == AgentException.Kind.NOT_FOUND && !failure.is(ErrorCode.FILE_NOT_FOUND))
            return failure.reworded(
                    settings.target() + " has been removed, or is no longer shared with this machine",
                    Advice.of("your files stay; to end the sync: ")
                            .command("withdraw " + ShellWord.of(settings.path())));
        return failure;
    }

    @Override
    public SyncState get() {
        return Objects.requireNonNull(record.get().sync());
    }

    @Override
    public void set(SyncState next) throws IOException {
        save(record.get().with(next));
    }

    private void save(WatchRecord next) throws IOException {
        if (!next.equals(record.get())) saver.save(next);
    }
}
