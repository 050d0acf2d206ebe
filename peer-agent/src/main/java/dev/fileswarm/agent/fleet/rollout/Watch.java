package dev.fileswarm.agent.fleet.rollout;

import dev.fileswarm.agent.service.RolloutsService.WatchListener;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.Requirement;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot.Standing;
import dev.fileswarm.agent.service.rollout.SourceProblem;
import dev.fileswarm.agent.service.rollout.WatchRequest;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Follows one rollout until its goal is reached. Not thread-safe. */
final class Watch {
    /** While no subscriber changes its state, the list is read only for their progress. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

    private static final Set<String> GONE =
            Set.of(ProblemCode.ARTIFACT_NOT_FOUND, ProblemCode.TAG_NOT_FOUND, ProblemCode.VERSION_NOT_FOUND);

    /** How far a subscriber is. */
    private record Position(
            PeerName peer, Standing state, @Nullable Long bytes, long stepBytes) {}

    private final Rollouts rollouts;
    private final Rollouts.Source source;
    private final WatchRequest request;
    private final WatchListener listener;
    private final Poller poller;
    private final LongSupplier nanos;
    private final ArchiveWait archives;
    private final PeerName owner;
    private final Reference.Tag tag;
    private final Reference version;

    /** Online when this watch began, which may be long after the rollout did. */
    private final Set<PeerName> onlineAtStart = new HashSet<>();

    private final Set<String> warnedCodes = new HashSet<>();
    private @Nullable RolloutSnapshot last;
    private long listedNanos;
    private int examinedForParts;
    private boolean hasWarnedOfParts;

    Watch(
            Rollouts rollouts,
            Poller poller,
            Rollouts.Source source,
            WatchRequest request,
            WatchListener listener,
            LongSupplier nanos) {
        Reference reference = Reference.parse(request.tag());
        this.rollouts = rollouts;
        this.source = source;
        this.request = request;
        this.listener = listener;
        this.poller = poller;
        this.nanos = nanos;
        this.archives = new ArchiveWait(poller, source, request, listener);
        this.owner = Objects.requireNonNull(reference.owner());
        this.tag = (Reference.Tag) reference.selector();
        this.version = reference.withSelector(new Reference.Version(request.version()));
    }

    WatchResult run() throws IOException, InterruptedException {
        try {
            WatchResult result = request.live() ? awaitLive() : new WatchResult.Reached();
            if (result instanceof WatchResult.Reached && request.archives()) result = archives.await();
            return result instanceof WatchResult.Reached && request.copies() > 0 ? awaitCopies() : result;
        } catch (TrackerProblemException e) {
            if (GONE.contains(e.code())) return new WatchResult.Removed();
            throw e;
        }
    }

    private WatchResult awaitLive() throws IOException, InterruptedException {
        do {
            if (poller.announced().filter(this::isUneventful).isPresent()) continue;
            Rollout rollout = readRollout().orElse(null);
            if (rollout == null || rollout.counter() < request.counter()) continue;
            if (rollout.counter() > request.counter()) return new WatchResult.Superseded(rollout);
            if (rollout.soaking()) poller.deadline().progressed();
            RolloutSnapshot snapshot = show(rollout).orElse(null);
            if (snapshot == null) continue;
            if (isReached(snapshot)) {
                listener.live(snapshot);
                return new WatchResult.Reached();
            }
            // One failure does not end the wait for the others, for whom this machine may be the only source.
            if (rollout.halted() || (rollout.failed() && isSettled(snapshot))) return failed(snapshot);
            Optional<WatchResult> stalled = checkSource(snapshot);
            if (stalled.isPresent()) return stalled.get();
        } while (poller.awaitChange(last == null ? 0 : last.subscribers().size()));
        if (last != null && last.rollout().failed()) return failed(last);
        if (last == null || poller.isTrackerDown()) return new WatchResult.Unseen();
        return new WatchResult.TimedOut(last, missing(last));
    }

    /** Whether an event shows that the wait goes on. The tracker is then not asked for each subscriber that goes live. */
    private boolean isUneventful(Rollout rollout) {
        boolean needsAll =
                request.requirement() instanceof Requirement.All || request.requirement() instanceof Requirement.Online;
        return needsAll
                && isListFresh()
                && last != null
                && last.rollout().released()
                && rollout.counter() == request.counter()
                && !rollout.complete()
                && !rollout.failed();
    }

    private boolean isListFresh() {
        return nanos.getAsLong() - listedNanos < PROGRESS_INTERVAL.toNanos();
    }

    private WatchResult failed(RolloutSnapshot snapshot) throws IOException {
        return new WatchResult.Failed(snapshot, rollouts.rollbackTarget(snapshot));
    }

    /** Reads the subscribers if they may have changed, and tells the listener. Empty if the tracker does not answer. */
    private Optional<RolloutSnapshot> show(Rollout rollout) throws IOException {
        if (last != null && last.rollout().equals(rollout) && isListFresh()) return Optional.of(last);
        RolloutSnapshot snapshot = readSubscribers(rollout).orElse(null);
        if (snapshot == null) return Optional.empty();
        if (last == null) begin(snapshot);
        if (!snapshot.equals(last)) listener.changed(snapshot);
        if (last != null
                && !last.subscribers().isEmpty()
                && snapshot.subscribers().isEmpty()) {
            listener.warning("the last subscriber has left; waiting for another");
            explainNoSubscribers(rollout);
        }
        poller.deadline().observe(positions(snapshot));
        last = snapshot;
        listedNanos = nanos.getAsLong();
        return Optional.of(snapshot);
    }

    /** Once a rollout is released, machines that keep joining do not prolong the wait for one that is stuck. */
    private Set<Position> positions(RolloutSnapshot snapshot) {
        List<Subscriber> missing = missing(snapshot);
        List<Subscriber> awaited =
                snapshot.rollout().released() && !missing.isEmpty() ? missing : snapshot.subscribers();
        return awaited.stream()
                .filter(one -> one.online() && (Standing.of(one) != Standing.WAITING || one.step() != null))
                .map(one -> new Position(
                        one.peer(),
                        Standing.of(one),
                        one.bytesDone(),
                        one.step() == null ? 0 : one.step().bytesDone()))
                .collect(Collectors.toSet());
    }

    private void begin(RolloutSnapshot snapshot) throws IOException {
        snapshot.subscribers().stream()
                .filter(Subscriber::online)
                .forEach(subscriber -> onlineAtStart.add(subscriber.peer()));
        if (snapshot.subscribers().isEmpty()) explainNoSubscribers(snapshot.rollout());
        else if (onlineAtStart.isEmpty() && snapshot.in(Standing.LIVE).isEmpty())
            listener.warning("no subscriber is online; waiting for " + RolloutSnapshot.names(snapshot.subscribers()));
        List<String> archivedOn = archives.names();
        if (!archivedOn.isEmpty()
                && onlineAtStart.isEmpty()
                && snapshot.in(Standing.LIVE).isEmpty())
            listener.warning("only archives are online (" + String.join(", ", archivedOn)
                    + "), and a version is never live there; to wait for a copy instead, use --wait-copies 1");
    }

    private void explainNoSubscribers(Rollout rollout) throws IOException {
        listener.unsubscribed(new RolloutSnapshot(rollout, List.of()), rollouts.otherTags(rollout.reference()));
    }

    private boolean isReached(RolloutSnapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        if (rollout.complete() && missing(snapshot).isEmpty()) return true;
        if (rollout.failed() || !snapshot.failures().isEmpty()) return false;
        return switch (request.requirement()) {
            case Requirement.Online _, Requirement.All _ -> false;
            case Requirement.Canaries _ ->
                (rollout.paused() || rollout.rolling() || rollout.released())
                        && isLiveOn(100, snapshot, Subscriber::canary);
            case Requirement.Share share -> isLiveOn(share.percent(), snapshot, one -> isRequired(one, snapshot));
        };
    }

    private static boolean isLiveOn(int percent, RolloutSnapshot snapshot, Predicate<Subscriber> counts) {
        long live = snapshot.in(Standing.LIVE).stream().filter(counts).count();
        return live > 0
                && 100 * live
                        >= percent
                                * snapshot.subscribers().stream().filter(counts).count();
    }

    /** The subscribers that have to be live and are not. */
    private List<Subscriber> missing(RolloutSnapshot snapshot) {
        return snapshot.subscribers().stream()
                .filter(subscriber -> Standing.of(subscriber) != Standing.LIVE)
                .filter(subscriber ->
                        request.requirement() instanceof Requirement.All || isRequired(subscriber, snapshot))
                .toList();
    }

    /** A server that was healthy on the version, and was shut down before this wait, is not waited for. */
    private boolean isRequired(Subscriber subscriber, RolloutSnapshot snapshot) {
        return onlineAtStart.contains(subscriber.peer())
                || (subscriber.required()
                        && (Standing.of(subscriber) != Standing.OFFLINE || !snapshot.hasSwitched(subscriber)));
    }

    /** Whether every online subscriber is live or unhealthy, has failed, or is held back until a person acts. */
    private static boolean isSettled(RolloutSnapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        boolean holdsStaged = rollout.paused() || (rollout.batch() != null && !rollout.rollback());
        return snapshot.in(Standing.WAITING).isEmpty()
                && snapshot.in(Standing.DOWNLOADING).isEmpty()
                && snapshot.in(Standing.STAGED).stream().allMatch(subscriber -> holdsStaged && !subscriber.switching());
    }

    /** Whether no subscriber downloads, and every one that lacks the version has said that it cannot go on. */
    private static boolean isStalled(RolloutSnapshot snapshot) {
        List<Subscriber> waiting = snapshot.in(Standing.WAITING);
        return snapshot.in(Standing.DOWNLOADING).isEmpty()
                && !waiting.isEmpty()
                && waiting.stream().allMatch(subscriber -> subscriber.reason() != null);
    }

    /**
     * Warns of a problem with the version's sources at once. It ends the watch only when no subscriber can go on, because the
     * subscribers may already have the files that are missing.
     */
    private Optional<WatchResult> checkSource(RolloutSnapshot snapshot) {
        boolean hasCopy =
                snapshot.rollout().completeCopies() > 0 || snapshot.rollout().recovering();
        Optional<SourceProblem> own = source.problemWith(version).filter(problem -> !hasCopy || problem.hidesCopies());
        if (own.isPresent()) {
            boolean isHopeless = isStalled(snapshot)
                    || (!hasCopy && snapshot.subscribers().stream().noneMatch(Subscriber::online));
            return report(snapshot, own.get(), isHopeless);
        }
        if (hasCopy || !isStalled(snapshot)) return Optional.empty();
        SourceProblem none = SourceProblem.of(
                ErrorCode.ROLLOUT_NO_SOURCE,
                "no online machine holds all of v" + request.version(),
                "start a machine that holds it, or push its files again",
                /* hidesCopies= */ false);
        return report(snapshot, none, request.needsSource());
    }

    private Optional<WatchResult> report(RolloutSnapshot snapshot, SourceProblem problem, boolean endsWatch) {
        if (endsWatch) return Optional.of(new WatchResult.Stalled(snapshot, problem));
        if (warnedCodes.add(problem.code())) listener.warning(problem.why() + "; " + problem.advice());
        return Optional.empty();
    }

    private WatchResult awaitCopies() throws IOException, InterruptedException {
        if (!request.live() && archives.names().isEmpty()) {
            Optional<Rollout> unsubscribed = readRollout().filter(rollout -> rollout.subscribers() == 0);
            if (unsubscribed.isPresent()) explainNoSubscribers(unsubscribed.get());
        }
        PeerName self = request.self() == null ? null : new PeerName(request.self());
        int copies = 0;
        do {
            copies = poller.read(tracker ->
                            tracker.artifacts().completeCopies(owner, version.name(), request.version(), self))
                    .orElse(copies);
            listener.copies(copies);
            poller.deadline().observe(Set.of(List.of((long) copies, source.uploadedBytes())));
            if (copies >= request.copies()) return new WatchResult.Reached();
            Optional<Rollout> newer = request.endsIfSuperseded() ? newerRollout() : Optional.empty();
            if (newer.isPresent()) return new WatchResult.Superseded(newer.get());
            warnOfParts();
            if (source.problemWith(version).isEmpty()) continue;
            Rollout rollout = readRollout().orElse(null);
            if (rollout == null || rollout.counter() != request.counter()) continue;
            Optional<WatchResult> stalled = readSubscribers(rollout).flatMap(this::checkSource);
            if (stalled.isPresent()) return stalled.get();
        } while (poller.awaitPoll(request.copies()) || extendForDownloads());
        return new WatchResult.TooFewCopies(copies);
    }

    /** Says once why subscribers that have the version add no copy. Reads the list only when their number has changed. */
    private void warnOfParts() throws IOException {
        Rollout rollout = hasWarnedOfParts ? null : readRollout().orElse(null);
        if (rollout == null || rollout.counter() != request.counter()) return;
        int finished = rollout.counts().live() + rollout.counts().staged();
        if (finished == examinedForParts) return;
        examinedForParts = finished;
        List<Subscriber> partial =
                readSubscribers(rollout).map(RolloutSnapshot::withPart).orElse(List.of());
        if (partial.isEmpty()) return;
        hasWarnedOfParts = true;
        listener.warning("only a part of v" + request.version() + " is kept on " + RolloutSnapshot.names(partial)
                + ", which is no complete copy; waiting for an archive, or a machine without --include and --exclude");
    }

    /** Subscribers may be fetching their copies from other machines. Returns whether the wait goes on. */
    private boolean extendForDownloads() throws IOException {
        if (!request.limit().idle()) return false;
        if (readRollout().filter(rollout -> rollout.counts().downloading() > 0).isEmpty()) return false;
        poller.deadline().progressed();
        return true;
    }

    private Optional<Rollout> newerRollout() throws IOException {
        return readRollout().filter(now -> now.counter() > request.counter() && now.version() != request.version());
    }

    private Optional<Rollout> readRollout() throws IOException {
        return poller.read(tracker -> tracker.rollouts().rollout(owner, version.name(), tag));
    }

    private Optional<RolloutSnapshot> readSubscribers(Rollout rollout) throws IOException {
        return poller.read(tracker -> tracker.rollouts().subscribers(owner, version.name(), tag))
                .map(subscribers -> new RolloutSnapshot(rollout, subscribers));
    }
}
