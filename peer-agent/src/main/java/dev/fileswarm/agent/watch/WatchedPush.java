package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.FolderCache;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StandIns;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ExpectedLoss;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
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
    private ExpectedLoss replacedWeights = ExpectedLoss.NONE;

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
        else if (report.created()) made.add(version.number());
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
                        .orElse(Peak.of(version)));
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
        if (!readiness.isByHand()) new WatchGuard(parts, Objects.requireNonNull(former)).requireTag(tag);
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

        if (wasUpdated && cache != null) cache.clear(); // the events of the update may still be on their way
        screen = new ChangeScreen(settings.folder(), checkout, readiness, standIns, cache);
        return options.withoutEditorFiles().withScreen(screen);
    }

    @Override
    public void review(ScanSummary scan, Supplier<Stream<EntryPair>> all, Review review)
            throws AgentException, IOException, InterruptedException {
        isListed = true;
        if (!readiness.isByHand()) {
            if (scan.lateChanges().count() > 0 && readiness.waitsForChanges())
                throw ScanException.changed(settings.folder());
            requireStillGone(Objects.requireNonNull(screen).removed());
            replacedWeights = ExpectedLoss.ofWeights(all);
        }
        if (!readiness.isByHand()
                && review.findings().stream()
                        .noneMatch(found -> found.kind() == Kind.DELETION || found.kind() == Kind.EMPTY))
            peak().flatMap(peak -> peak.shrinkageOf(scan, settings.artifact(), System.currentTimeMillis()))
                    .ifPresent(text -> review.add(Kind.DELETION, text, Advice.NONE));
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
        if (!readiness.isByHand()) new WatchGuard(parts, Objects.requireNonNull(former)).requireKnown(current);
    }

    /** Empty after an update, since another writer has then chosen what is gone. */
    private Optional<Peak> peak() {
        return Optional.ofNullable(former)
                .filter(_ -> !wasUpdated)
                .map(WatchRecord::peak)
                .map(peak -> peak.without(replacedWeights));
    }
}
