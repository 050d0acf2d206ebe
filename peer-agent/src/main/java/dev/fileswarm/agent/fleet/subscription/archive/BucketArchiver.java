package dev.fileswarm.agent.fleet.subscription.archive;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.bucket.archive.BucketArchive;
import dev.fileswarm.agent.bucket.archive.Transit;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.fleet.subscription.folder.KeptVersions;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.folder.VersionDownloader;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An archive in a bucket. Its folder in the home has a version only until that is uploaded. Thread-safe. */
final class BucketArchiver extends Archiver {
    private static final Logger log = LoggerFactory.getLogger(BucketArchiver.class);

    /** Each try costs requests, so the pause grows. */
    private static final Backoff BACKOFF = new Backoff(RETRY_INTERVAL, Duration.ofSeconds(30));

    private final BucketPath prefix;
    private final String location;
    private final Transit transit;
    private volatile @Nullable BucketArchive opened;

    // Used by the worker's thread only.
    private int retries;

    BucketArchiver(Subscription subscription, ArtifactName name, Context context, BucketPath prefix) {
        super(subscription, name, context);
        this.prefix = prefix;
        this.location = subscription.locationOf(name);
        this.transit = context.trees().buckets().transit();
    }

    @Override
    public void reconsider() {
        Optional.ofNullable(opened).ifPresent(BucketArchive::recheck);
        super.reconsider();
    }

    @Override
    protected void run() throws InterruptedException {
        try {
            super.run();
        } finally {
            Optional.ofNullable(opened).ifPresent(BucketArchive::close);
            opened = null;
        }
    }

    /** A request to the bucket ends only by an interrupt. */
    @Override
    public void awaitStop() throws InterruptedException {
        interrupt();
        super.awaitStop();
    }

    @Override
    public void discardUnfinished() throws InterruptedException {
        try {
            emptyTransit(Set.of());
        } catch (AgentException | IOException | CancellationException e) {
            log.warn("cannot empty {}: {}", path, e.getMessage());
        }
    }

    @Override
    Duration pursue(Map<Reference, Goal> tags) throws AgentException, IOException, InterruptedException {
        BucketArchive bucket = refresh();
        if (tags.isEmpty()) return CHECK_INTERVAL;
        ArchivePlan plan = plan(tags, held(bucket)).orElse(null);
        if (plan == null) return RETRY_INTERVAL;
        List<BucketArchive.Tag> moves = new ArrayList<>();
        for (Map.Entry<Reference, SignedTag> entry : archive.moves().entrySet()) {
            Goal goal = tags.get(entry.getKey());
            SignedTag move = entry.getValue();
            if (goal == null || goal.counter() != move.counter()) continue;
            moves.add(new BucketArchive.Tag(
                    move,
                    plan.waysBack().getOrDefault(entry.getKey(), List.of()),
                    context.artifacts().lookup().ownerKeys(move.version())));
        }
        if (moves.size() < tags.size()) return Duration.ZERO; // a tag has moved meanwhile
        showContents(bucket, plan);
        for (ArtifactVersion version : plan.available()) {
            if (!bucket.has(version)) show(version, add(version, bucket, plan, moves));
        }
        emptyTransit(lacking(bucket, plan));
        if (!mayHaveMoved()) clean(bucket, plan, moves);
        showContents(bucket, plan);
        retries = lacking(bucket, plan).isEmpty() ? 0 : retries + 1;
        return retries == 0 ? CHECK_INTERVAL : BACKOFF.delay(retries - 1);
    }

    /** A version that waits for its upload may be the last copy. */
    private Set<Long> held(BucketArchive bucket) throws AgentException, IOException {
        Set<Long> held = new HashSet<>(bucket.numbers());
        SubscribedFolder.read(path).ifPresent(state -> held.addAll(completeVersions(state)));
        return held;
    }

    private BucketArchive refresh() throws AgentException, IOException, InterruptedException {
        BucketArchive bucket = opened;
        if (bucket == null) {
            bucket = context.trees().buckets().open(prefix, reference, this::wake);
            opened = bucket;
        }
        try {
            bucket.refresh();
            return bucket;
        } catch (AgentException | IOException e) {
            archive.expect(List.of());
            throw e;
        }
    }

    /** Also shows the versions beyond the plan that the bucket has, and the tracker knows. */
    private void showContents(BucketArchive bucket, ArchivePlan plan) {
        List<ArtifactVersion> versions = Stream.concat(
                        plan.available().stream(), plan.surplus().stream().filter(bucket::has))
                .toList();
        archive.expect(versions.stream().map(ArtifactVersion::number).toList());
        for (ArtifactVersion version : versions) {
            if (bucket.has(version)) archive.show(version.number(), ARCHIVED);
            else archive.retract(version.number());
        }
        context.onChange().run();
    }

    private static Set<Long> lacking(BucketArchive bucket, ArchivePlan plan) {
        return plan.available().stream()
                .filter(version -> !bucket.has(version))
                .map(ArtifactVersion::number)
                .collect(Collectors.toSet());
    }

    /** Uploads or repairs a version. */
    private SubscriberProgress add(
            ArtifactVersion version, BucketArchive bucket, ArchivePlan plan, List<BucketArchive.Tag> moves)
            throws InterruptedException {
        Optional<AgentException> damage = bucket.damageOf(version);
        // These problems end by themselves, and an upload would not help.
        if (damage.isPresent()
                && (damage.get().is(ErrorCode.BUCKET_UNAVAILABLE)
                        || damage.get().is(ErrorCode.BUCKET_IN_USE))) return problemOf(damage.get());
        try {
            bucket.requireWritable();
            KeptVersions.requireAllowedSize(subscription, version);
            VersionDownloader downloader = begin(version);
            if (!bucket.isOnDisk(version)) {
                // A repair starts by copying the intact part from the bucket, which is in vain without a source for the
                // rest.
                if (damage.isPresent() && !context.artifacts().lookup().isHeldElsewhere(version)) throw damage.get();
                download(version, lacking(bucket, plan), downloader);
            }
            upload(version, bucket, downloader);
            bucket.require(version);
            bucket.saveTags(moves);
            emptyTransit(lacking(bucket, plan));
            context.notices()
                    .accept(Advice.of(version.reference() + " is " + (damage.isPresent() ? "repaired" : "archived")
                            + " in " + location));
            return ARCHIVED;
        } catch (AgentException | IOException e) {
            return problemOf(
                    damage.isPresent() && (is(e, ErrorCode.NO_SOURCE) || is(e, ErrorCode.BUCKET_IN_USE))
                            ? damage.get()
                            : e);
        }
    }

    private void download(ArtifactVersion version, Set<Long> lacking, VersionDownloader downloader)
            throws AgentException, IOException, InterruptedException {
        try (SubscribedFolder folder = SubscribedFolder.open(path, artifact)) {
            // A finished download that is not whole any more starts over.
            Set<Long> resumed = new HashSet<>(lacking);
            if (folder.state()
                    .find(version.number())
                    .filter(known -> known.condition() == FolderRecord.Condition.COMPLETE
                            || !known.tree().equals(version.tree()))
                    .isPresent()) resumed.remove(version.number());
            emptyTransit(folder, resumed);
            transit.begin(artifact, version.number(), version.tree(), version.body());
            try {
                versionsIn(folder).stage(version, lacking, downloader);
            } finally {
                if (folder.state().find(version.number()).isEmpty()) transit.end(artifact, version.number());
            }
        }
    }

    private void upload(ArtifactVersion version, BucketArchive bucket, VersionDownloader downloader)
            throws AgentException, IOException, InterruptedException {
        TreeIndexes indexes = context.trees().indexes();
        Path index = downloader.run(listener -> indexes.fetch(version, downloader.options(), listener));
        Optional<MetadataSource> cutList =
                downloader.run(listener -> indexes.fetchCutList(version, downloader.options(), listener));
        List<MetadataSource> checkpoint = indexes.chains().requireCheckpoint(version);
        context.downloadSlots().acquire();
        try {
            SignedVersion signed = context.artifacts().lookup().signed(version);
            bucket.upload(
                    signed,
                    context.artifacts().lookup().writersBehind(signed).orElse(null),
                    index,
                    cutList,
                    checkpoint,
                    doneBytes -> activity.showDownload(uploading(doneBytes, version.size())));
        } finally {
            context.downloadSlots().release();
        }
    }

    /** The tracker has no state for an upload, so the reason names it. */
    private static SubscriberProgress uploading(long doneBytes, long size) {
        return new SubscriberProgress(State.DOWNLOADING, size, size, 0, 0, "uploading to the bucket")
                .withStep(new StepProgress("uploading", Math.min(doneBytes, size), size, 0));
    }

    private void emptyTransit(Set<Long> except) throws AgentException, IOException, InterruptedException {
        if (!SubscribedFolder.isSubscribed(path)) return;
        try (SubscribedFolder folder = SubscribedFolder.open(path, artifact)) {
            emptyTransit(folder, except);
        }
    }

    private void emptyTransit(SubscribedFolder folder, Set<Long> except) throws IOException, InterruptedException {
        List<FolderRecord.Version> before = folder.state().versions();
        versionsIn(folder).retention().prune(except);
        for (FolderRecord.Version version : before) {
            if (!except.contains(version.number())) transit.end(artifact, version.number());
        }
    }

    /** A failure is shown, but changes no version's state. An archive that only serves the prefix has nothing to clean. */
    private void clean(BucketArchive bucket, ArchivePlan plan, List<BucketArchive.Tag> moves)
            throws IOException, InterruptedException {
        try {
            bucket.requireWritable();
        } catch (AgentException e) {
            log.debug("{} is not cleaned: {}", location, e.getMessage());
            return;
        }
        try {
            bucket.removeSurplus(moves, plan.required(), plan.keep());
            bucket.sweep();
            archive.showRemark(null);
        } catch (AgentException e) {
            archive.showRemark(
                    "old versions are not cleaned up: " + Reasons.of(e).text());
        }
    }
}
