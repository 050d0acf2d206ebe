package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.Deferral;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.FolderCache;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.folder.served.StandIns;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One push of a watched folder. A finding of the review holds the watch. Not thread-safe. */
final class WatchedPush implements PushSupervisor {

    private final WatchParts parts;
    private final WatchRecord.Settings settings;
    private final @Nullable WatchRecord former;
    private final Readiness readiness;
    private final Duration quiet;
    private final @Nullable FolderCache cache;

    private @Nullable ChangeScreen screen;
    private boolean isListed;
    private boolean wasUpdated;
    private long skipped;
    private @Nullable ScanMemory memory;
    private Lineage deferredVersion = Lineage.NONE;
    private TreeChanges changes = new TreeChanges.Builder().build();
    private Deletions deletions = Deletions.NONE;

    /** @param former null for the push that starts the watch */
    WatchedPush(
            WatchParts parts,
            WatchRecord.Settings settings,
            @Nullable WatchRecord former,
            Readiness readiness,
            Duration quiet,
            @Nullable FolderCache cache) {
        this.parts = parts;
        this.settings = settings;
        this.former = former;
        this.readiness = readiness;
        this.quiet = quiet;
        this.cache = cache;
    }

    /**
     * Makes this a push of a running sync.
     *
     * @param skippedVersion a version of the tag to go past; 0 for none
     */
    WatchedPush ofSync(long skippedVersion, ScanMemory scans) {
        skipped = skippedVersion;
        memory = scans;
        return this;
    }

    private @Nullable SyncState sync() {
        return former == null ? null : former.sync();
    }

    PushReport run(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return parts.publisher().push(request, this, listener);
    }

    /** The watch's record after this push. A version that a person has pushed is never pruned. */
    WatchRecord recordAfter(PushReport report) {
        ChangeScreen found = Objects.requireNonNull(screen);
        ArtifactVersion version = report.version();
        List<Long> made = new ArrayList<>(former == null ? List.of() : former.made());
        if (readiness.isByHand()) made.removeIf(number -> number == version.number());
        else if (report.created() && sync() == null) made.add(version.number());
        return new WatchRecord(
                WatchRecord.FORMAT,
                new WatchRecord.Settings(
                        settings.path(),
                        version.artifact(),
                        settings.tag(),
                        settings.options(),
                        settings.strategy(),
                        settings.keep(),
                        settings.link()),
                new WatchRecord.LastPush(
                        version.number(), version.tree(), version.body(), found.fingerprint.value(), found.mounts),
                made,
                peak().filter(_ -> !readiness.isByHand())
                        .map(peak -> peak.after(version, System.currentTimeMillis()))
                        .orElse(Peak.of(version)),
                Optional.ofNullable(sync())
                        .map(state -> state.afterPush(report.created(), deletions))
                        .map(state -> report.created()
                                ? state.noting(SyncChange.of(
                                        version.number(), List.of(version.pushedBy()), version.time(), changes))
                                : state)
                        .orElse(null));
    }

    /** What the listing has found; empty if it was cut short by anything but an unfinished file. */
    Optional<ChangeScreen> listing() {
        return Optional.ofNullable(screen).filter(found -> isListed || found.isStalled());
    }

    boolean hasBegunToRead() {
        return screen != null;
    }

    /** The file that was not at rest, if that is why this push has failed. */
    Optional<Path> restlessFile(AgentException failure) {
        return failure.getCause() instanceof ScanException cause
                        && cause.kind() == ScanException.Kind.CHANGED
                        && screen != null
                        && !screen.isStalled()
                ? Optional.of(cause.path())
                : Optional.empty();
    }

    @Override
    public ServedCopy.Watched kind() {
        return readiness.isByHand() ? ServedCopy.Watched.BY_HAND : ServedCopy.Watched.BY_WATCH;
    }

    @Override
    public void examineTag(CurrentVersion tag) throws AgentException, IOException, InterruptedException {
        if (!readiness.isByHand()) new WatchGuard(parts, Objects.requireNonNull(former)).requireTag(tag, skipped);
    }

    @Override
    public ScanOptions prepare(ScanOptions options, @Nullable Checkout checkout, StandIns standIns)
            throws AgentException {
        if (checkout == null && !readiness.isByHand())
            throw ErrorCode.UNSAFE_PUSH.exception("the home has lost the folder's record", Advice.NONE);
        wasUpdated = former != null
                && checkout != null
                && !checkout.version()
                        .map(KnownVersion::tree)
                        .equals(Optional.of(former.last().tree()));
        if (sync() != null && checkout != null) examineBase(checkout);
        if (wasUpdated && cache != null) cache.clear(); // the events of the update may still be on their way
        screen = new ChangeScreen(settings.folder(), checkout, sync() != null, readiness, standIns, cache);
        return options.withoutEditorFiles().withScreen(screen);
    }

    /** The stand-ins of deferred files complete a version. An update that was cut short has none, and must be finished first. */
    private void examineBase(Checkout checkout) throws AgentException {
        List<KnownVersion> versions = checkout.ancestry().parts();
        if (!checkout.deferredFilesInUse().isEmpty())
            deferredVersion = versions.getLast().lineage();
        else if (versions.size() > 1 && skipped == 0)
            throw ErrorCode.NOT_CURRENT.exception(
                    settings.path() + " is still being updated", Advice.toRepeat("repeat the command in a moment"));
    }

    @Override
    public Deferral deferral() {
        return screen == null ? Deferral.NONE : screen.deferral();
    }

    @Override
    public @Nullable TreeMetadata keptScan() {
        return memory == null ? null : memory.failedScan();
    }

    @Override
    public boolean keepScan(ServedCopyFolder scan) {
        return memory != null && memory.keep(scan);
    }

    @Override
    public void review(ScanSummary scan, Supplier<Stream<EntryPair>> all, Review review)
            throws AgentException, IOException, InterruptedException {
        isListed = true;
        if (!readiness.isByHand()) {
            if (scan.lateChanges().count() > 0 && readiness.waitsForChanges())
                throw ScanException.changed(settings.folder());
            requireStillGone(Objects.requireNonNull(screen).removed());
        }
        SyncState sync = sync();
        if (sync != null) reviewChanges(sync, all, review);
        else if (!readiness.isByHand()
                && review.findings().stream()
                        .noneMatch(found -> found.kind() == Kind.DELETION || found.kind() == Kind.EMPTY))
            peak().flatMap(peak -> peak.shrinkageOf(scan, settings.artifact(), System.currentTimeMillis()))
                    .ifPresent(text -> review.add(Kind.DELETION, text, Advice.NONE));
    }

    /** History undoes a small deletion, so a sync holds only for a large one. A push by hand that allows it starts the count again. */
    private void reviewChanges(SyncState sync, Supplier<Stream<EntryPair>> all, Review review) throws AgentException {
        Supplier<Stream<EntryPair>> own =
                () -> all.get().filter(pair -> !deferral().has(pair.any().path()));
        TreeChanges.Builder builder = new TreeChanges.Builder();
        own.get().forEach(builder::add);
        changes = builder.build();

        List<TreeEntry.File> dropped = Deletions.droppedBy(own);
        deletions = sync.pushed().after(own, dropped, System.currentTimeMillis());
        deletions
                .objectionTo(dropped, parts.sync().history().minBudgetBytes(), "on every machine")
                .ifPresent(objection -> review.add(Kind.DELETION, "it " + objection, Advice.NONE));
        if (readiness.confirms()) deletions = Deletions.NONE;
    }

    @Override
    public Lineage carried() {
        SyncState sync = sync();
        return sync == null ? Lineage.NONE : sync.carried().union(deferredVersion);
    }

    @Override
    public long skipped() {
        return skipped;
    }

    /** Many programs save a file by removing it first. A disk may also have been unmounted during the listing. */
    private void requireStillGone(List<Path> removed) throws AgentException, ScanException, InterruptedException {
        if (removed.isEmpty()) return;
        Thread.sleep(quiet);
        new WatchGuard(parts, Objects.requireNonNull(former)).requireFolder();
        ScanOptions options = settings.scanOptions();
        for (Path file : removed) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && isListable(file)
                    && !options.leavesOut(settings.folder(), file)) throw ScanException.changed(file);
        }
    }

    /** False for a file whose folder was replaced by a link, or whose path has only changed its case. */
    private static boolean isListable(Path file) {
        try (Stream<Path> siblings = Files.list(RealPaths.of(file.resolveSibling(".")))) {
            return siblings.map(Path::toString).anyMatch(file.toString()::equals);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void replacing(ArtifactVersion current) throws AgentException, IOException {
        if (!readiness.isByHand()) new WatchGuard(parts, Objects.requireNonNull(former)).requireKnown(current, skipped);
    }

    /** Empty after an update, since another writer has then chosen what is gone. */
    private Optional<Peak> peak() {
        return Optional.ofNullable(former).filter(_ -> !wasUpdated).map(WatchRecord::peak);
    }
}
