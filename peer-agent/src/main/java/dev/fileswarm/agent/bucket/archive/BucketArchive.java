package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.folder.served.ComputedBody;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.folder.served.SharedTree;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one artifact in an S3 bucket: uploads them, serves them to other machines, and removes those that are no longer needed.
 *
 * <p>A version is a set of objects that are named by their content, and a record that refers to them. The record is written last, so an
 * interrupted upload leaves no version, and the next one skips the objects that have arrived. Removing a version removes only its record.
 * A {@link Sweep} later deletes the objects that no record refers to. The versions of another cluster or owner are never removed.
 *
 * <p>Any number of machines may serve a prefix, but only the holder of its {@link WriteLease} writes. One thread at a time uses an
 * instance, so cleaning never runs during an upload. The caller decides which versions to keep, and calls {@link #refresh} to learn of
 * changes in the bucket.
 *
 * <p>A failure of the store is an {@link AgentException}, and the caller repeats the step later. A version with a missing or damaged object
 * does not count as archived, and {@link #damageOf} says why. Uploading it again repairs it.
 */
public final class BucketArchive implements AutoCloseable {
    private static final Duration SWEEP_INTERVAL = Duration.ofHours(6);

    /**
     * A verified move, and the versions that a halt or a rollback would return to.
     *
     * @param ownerKeys the owner's former keys and its present one, oldest first
     */
    public record Tag(SignedTag move, List<Long> waysBack, List<PeerKey> ownerKeys) {}

    private final Buckets.Shared shared;
    private final ArtifactPrefix prefix;
    private final WriteLease lease;
    private final ServedVersions served;
    private final StoredTags storedTags;
    private final AtomicBoolean isSweepRequested = new AtomicBoolean();
    private long nextSweepNanos;

    BucketArchive(Buckets.Shared shared, ArtifactPrefix prefix, WriteLease lease, Runnable onProblem) {
        this.shared = shared;
        this.prefix = prefix;
        this.lease = lease;
        this.served = new ServedVersions(shared, prefix, lease, onProblem);
        this.storedTags = new StoredTags(shared.store());
        this.nextSweepNanos = shared.clock().nanos();
    }

    /** Serves what the bucket has now. After a failure, nothing is served or counts as archived. */
    public void refresh() throws AgentException, IOException, InterruptedException {
        try {
            served.refresh();
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            served.withdraw();
            throw e;
        }
    }

    /** Makes the next refresh and the next cleaning look at every object. May be called from any thread. */
    public void recheck() {
        served.requestAudit();
        isSweepRequested.set(true);
    }

    /** The versions that have a record, whole or not. */
    public Set<Long> numbers() {
        return served.records().map(VersionRecord::number).collect(Collectors.toSet());
    }

    /** Whether the bucket has all of exactly this version. */
    public boolean has(ArtifactVersion version) {
        return served.records()
                .anyMatch(record ->
                        record.describes(version) && served.lossOf(record).isEmpty());
    }

    /** Says why a version that has a record is not whole. */
    public Optional<AgentException> damageOf(ArtifactVersion version) {
        return recordsOf(version).stream()
                .flatMap(listed -> listed.record() == null
                        ? Stream.ofNullable(listed.failure())
                        : served.lossOf(listed.record()).stream())
                .findFirst();
    }

    /** Includes an unreadable record with the version's number. */
    private List<ServedVersions.Listed> recordsOf(ArtifactVersion version) {
        return served.listed().stream()
                .filter(listed -> listed.record() == null
                        ? listed.key().number() == version.number()
                        : listed.record().describes(version))
                .toList();
    }

    /** Takes the lease, or fails with the reason. */
    public void requireWritable() throws AgentException, InterruptedException {
        lease.acquire();
    }

    /** Whether this machine has what {@link #upload} needs. */
    public boolean isOnDisk(ArtifactVersion version) {
        return localBody(version).isPresent();
    }

    private Optional<ContentSource> localBody(ArtifactVersion version) {
        return shared.library().providers(version.body(), version.scope()).stream()
                .filter(provider -> provider.reason() == Provider.Reason.TREE)
                .map(Provider::source)
                .filter(source -> source.held().isComplete())
                .findFirst();
    }

    /**
     * Uploads what the bucket lacks of a version, and then its record.
     *
     * @param writers null unless a writer has signed the version
     * @param cutList empty if the version has none, or no machine serves it
     * @param checkpoint the contents of the checkpoint, if the version is a change
     * @param progress hears how many bytes of the body are in the bucket
     */
    public void upload(
            SignedVersion signed,
            @Nullable SignedWriters writers,
            Path indexFile,
            Optional<MetadataSource> cutList,
            List<MetadataSource> checkpoint,
            LongConsumer progress)
            throws AgentException, IOException, InterruptedException {
        WriteLease.Term term = lease.acquire();
        ArtifactVersion version = ArtifactVersion.of(signed);
        ContentSource copy = localBody(version).orElseThrow(BucketArchive::localCopyGone);
        ContentUpload contents = new ContentUpload(prefix, version.scope(), shared.cache(), term, served::isSuspect);
        ContentId bodyId;
        ContentId bodyMap;
        try (TreeIndex index = TreeIndex.open(indexFile);
                ComputedBody computed = version.tree().isChange()
                        ? new ComputedBody(
                                (SharedTree) copy, index, shared.cache().temporaryFile())
                        : null) {
            ContentSource body = computed == null ? copy : computed;
            bodyId = body.content();
            bodyMap = contents.upload(
                    body, ObjectCuts.ofBody(index.files(), index.body().sizeBytes()), progress);
        } catch (IOException e) {
            if (!localBody(version).equals(Optional.of(copy))) throw localCopyGone();
            throw e;
        }
        ContentId indexId = version.tree().isChange()
                ? new StreamHasher().hash(indexFile)
                : version.tree().index();
        List<VersionRecord.Mapped> mapped = new ArrayList<>();
        for (MetadataSource content : checkpoint)
            mapped.add(new VersionRecord.Mapped(content.content(), contents.upload(content)));
        VersionRecord record = new VersionRecord(
                FormatMarker.FORMAT,
                shared.cluster(),
                signed,
                writers,
                contents.upload(new MetadataSource(indexId, indexFile)),
                cutList.isPresent() ? contents.upload(cutList.get()) : null,
                bodyMap,
                version.tree().isChange() ? new VersionRecord.Derived(indexId, bodyId, mapped) : null);
        term.require();
        BucketPath written = prefix.write(record);
        prefix.remove(
                recordsOf(version).stream()
                        .filter(former -> !former.isWithheld())
                        .map(former -> former.key().path())
                        .filter(former -> !former.equals(written))
                        .toList(),
                term);
        served.requestAudit();
        refresh();
    }

    /** Fails with the reason unless the bucket has all of exactly this version. */
    public void require(ArtifactVersion version) throws AgentException {
        if (has(version)) return;
        throw damageOf(version)
                .orElseGet(() -> StoredObject.damaged(prefix.path().resolve("versions/v" + version.number())));
    }

    /** The copy may be another subscription's, or a pushed folder. The next try downloads the version. */
    private static AgentException localCopyGone() {
        return ErrorCode.NO_SOURCE.exception("the copy on this machine has changed during the upload", "");
    }

    /** Stores the tags whose versions are in the bucket. Until then, a tag's former move keeps its versions. */
    public void saveTags(List<Tag> tags) throws AgentException, IOException, InterruptedException {
        Set<Long> recorded = numbersOf(ownRecords(tags));
        List<TagRecord> offered = tags.stream()
                .filter(tag -> has(ArtifactVersion.of(tag.move().version())))
                .map(tag -> new TagRecord(
                        tag.move(),
                        Stream.concat(Stream.of(tag.move().version().number()), tag.waysBack().stream())
                                .filter(recorded::contains)
                                .collect(Collectors.toSet())))
                .toList();
        storedTags.update(prefix.tags(shared.cluster(), ownerKeys(tags).getFirst()), offered, lease.acquire());
    }

    /**
     * Removes the versions that neither a stored tag nor the caller needs, and that are older than {@code keep} whole other ones.
     *
     * @param tags at least one
     */
    public void removeSurplus(List<Tag> tags, Set<Long> required, int keep)
            throws AgentException, IOException, InterruptedException {
        WriteLease.Term term = lease.acquire();
        saveTags(tags);
        reinstate(tags, required, term);
        for (ServedVersions.Listed listed : served.listed()) {
            if (listed.isWithheld()) throw Objects.requireNonNull(listed.failure());
        }
        List<VersionRecord> own = ownRecords(tags);
        Set<Long> tagged = storedTags.keptVersions(numbersOf(own));
        List<VersionRecord> others = own.stream()
                .filter(record -> !tagged.contains(record.number()) && !required.contains(record.number()))
                .toList();
        long oldestKept = others.stream()
                .filter(record -> served.lossOf(record).isEmpty())
                .map(VersionRecord::number)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .skip(keep - 1L)
                .findFirst()
                .orElse(0L);
        List<BucketPath> surplus = served.listed().stream()
                .filter(listed -> listed.record() != null
                        && listed.record().number() < oldestKept
                        && others.contains(listed.record()))
                .map(listed -> listed.key().path())
                .toList();
        try {
            prefix.remove(surplus, term);
        } finally {
            if (!surplus.isEmpty()) refresh();
        }
    }

    /** Brings back the removed versions that are needed again, as when a former writer's deletion has arrived late. */
    private void reinstate(List<Tag> tags, Set<Long> required, WriteLease.Term term)
            throws AgentException, IOException, InterruptedException {
        Set<Long> missing = new HashSet<>(required);
        missing.addAll(storedTags.namedVersions());
        missing.removeAll(numbersOf(ownRecords(tags)));
        if (missing.isEmpty()) return;
        for (ArtifactPrefix.RecordKey key : prefix.removedRecords()) {
            if (!missing.contains(key.number())
                    || prefix.read(key).filter(record -> isOwn(record, tags)).isEmpty()) continue;
            prefix.reinstate(key.path(), term);
            refresh();
            saveTags(tags);
        }
    }

    /** Deletes unreferenced objects, if that is due. */
    public void sweep() throws AgentException, IOException, InterruptedException {
        if (isSweepRequested.getAndSet(false)) nextSweepNanos = shared.clock().nanos();
        if (shared.clock().nanos() - nextSweepNanos < 0) return;
        new Sweep(prefix, lease.acquire()).run();
        nextSweepNanos = shared.clock().nanos() + SWEEP_INTERVAL.toNanos();
    }

    /** The versions of another cluster, or of a former owner of the name, are never removed. */
    private List<VersionRecord> ownRecords(List<Tag> tags) {
        return served.records().filter(record -> isOwn(record, tags)).toList();
    }

    private boolean isOwn(VersionRecord record, List<Tag> tags) {
        return record.cluster().equals(shared.cluster())
                && ownerKeys(tags).contains(record.version().ownerKey());
    }

    private static Set<Long> numbersOf(List<VersionRecord> records) {
        return records.stream().map(VersionRecord::number).collect(Collectors.toSet());
    }

    private static List<PeerKey> ownerKeys(List<Tag> tags) {
        return tags.getFirst().ownerKeys();
    }

    @Override
    public void close() {
        served.withdraw();
    }
}
