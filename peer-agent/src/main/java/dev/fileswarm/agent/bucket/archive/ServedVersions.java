package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.bucket.http.ParallelRequests;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.Marker;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of an artifact as last listed, and their providers in the library. A provider has only the chunks whose objects are present and not
 * known to be unreadable. A record has no providers until its signature is verified, because a writer of the bucket can make one up. Not thread-safe.
 */
final class ServedVersions {
    private static final Logger log = LoggerFactory.getLogger(ServedVersions.class);

    private static final Duration AUDIT_INTERVAL = Duration.ofHours(1);
    private static final int PARALLEL_READS = 8;

    /** A listed record, or why it cannot be read. */
    record Listed(
            ArtifactPrefix.RecordKey key,
            @Nullable VersionRecord record,
            @Nullable AgentException failure) {
        /** Whether the store withholds the record, which may be intact. */
        boolean isWithheld() {
            return failure != null && !failure.is(ErrorCode.OBJECT_DAMAGED);
        }
    }

    /** The providers that serve a version's files by id, and that mark a version without a body as complete. */
    private record ById(BucketFiles files, Provider ofFiles, Provider ofVersion) {}

    private final Buckets.Shared shared;
    private final ArtifactPrefix prefix;
    private final WriteLease lease;
    private final Runnable onProblem;
    private final Map<BucketPath, Listed> listed = new ConcurrentHashMap<>();
    private final Map<VersionRecord.Content, BucketSource> sources = new HashMap<>();

    /** For each incomplete content, the problem of one of its objects. */
    private final Map<VersionRecord.Content, AgentException> lost = new ConcurrentHashMap<>();

    private final Map<VersionRecord, ById> byId = new HashMap<>();
    private final Set<VersionRecord> verified = new HashSet<>();

    /** Why each of the other records of this cluster has failed verification. */
    private final Map<VersionRecord, AgentException> unverified = new HashMap<>();

    private final Suspects suspects;

    private final AtomicBoolean mustAudit = new AtomicBoolean(true);
    private long auditedNanos;

    ServedVersions(Buckets.Shared shared, ArtifactPrefix prefix, WriteLease lease, Runnable onProblem) {
        this.shared = shared;
        this.prefix = prefix;
        this.lease = lease;
        this.onProblem = onProblem;
        this.suspects = new Suspects(prefix, shared.cache());
    }

    /** Lists the records. The objects are listed too after a change or a failed read, and every hour. */
    void refresh() throws AgentException, IOException, InterruptedException {
        prefix.requireReadable();
        List<ArtifactPrefix.RecordKey> keys = prefix.records();
        if (listed.keySet()
                .retainAll(keys.stream().map(ArtifactPrefix.RecordKey::path).collect(Collectors.toSet())))
            requestAudit();
        ParallelRequests.forEach(keys, PARALLEL_READS, key -> {
            Listed known = listed.get(key.path());
            if (known != null
                    && known.record() != null
                    && key.entry().storage() != ObjectStore.Storage.COLD
                    && known.key().entry().etag().equals(key.entry().etag())) return;
            Listed now = read(key);
            listed.put(key.path(), now);
            if (known == null || !Objects.equals(known.record(), now.record())) requestAudit();
        });
        verifyRecords();
        if (mustAudit.getAndSet(false) || shared.clock().nanos() - auditedNanos > AUDIT_INTERVAL.toNanos()) audit();
        sources.values().forEach(BucketSource::closeMap);
    }

    private Listed read(ArtifactPrefix.RecordKey key) throws AgentException, InterruptedException {
        try {
            return new Listed(key, prefix.read(key).orElseThrow(() -> StoredObject.damaged(key.path())), null);
        } catch (AgentException e) {
            return new Listed(key, null, StoredObject.confine(e));
        }
    }

    /** A refused record is tried again, because this machine may since have learnt its owner's key or writers. */
    private void verifyRecords() throws IOException {
        Set<VersionRecord> records = records().collect(Collectors.toSet());
        verified.retainAll(records);
        unverified.clear();
        for (VersionRecord record : records) {
            if (verified.contains(record)) continue;
            Reference version = prefix.artifact().at(new Reference.Version(record.number()));
            try {
                shared.proofs().verify(version, new VersionProof(record.version(), record.writers()));
                verified.add(record);
                requestAudit();
            } catch (AgentException | TrackerException e) {
                unverified.put(
                        record,
                        ErrorCode.OBJECT_DAMAGED.exception(
                                "the bucket's record of " + version + " fails verification: " + e.getMessage(),
                                "the archive replaces it when a machine that has the version is online"));
            }
        }
    }

    /** May be called from any thread. */
    void requestAudit() {
        mustAudit.set(true);
    }

    private void audit() throws AgentException, IOException, InterruptedException {
        Set<VersionRecord.Content> contents =
                verified.stream().flatMap(record -> record.contents().stream()).collect(Collectors.toSet());
        withdrawAllBut(contents);
        // In this order, a deletion is either still announced or shows in the listing.
        List<Deletion.Notice> deletions = lease.pendingDeletions();
        Inventory inventory = new Inventory(prefix);
        suspects.recheck(inventory);
        contents.forEach(archived -> sources.computeIfAbsent(
                archived, _ -> new BucketSource(archived, prefix, shared.cache(), this::failed)));
        ParallelRequests.forEach(sources.entrySet(), PARALLEL_READS, entry -> {
            BucketSource source = entry.getValue();
            ChunkSet before = source.held();
            source.audit(inventory, object -> problemOf(object, inventory, deletions))
                    .ifPresentOrElse(problem -> lost.put(entry.getKey(), problem), () -> lost.remove(entry.getKey()));
            shared.library().add(source.provider());
            if (!source.held().equals(before)) shared.library().announce(source.content());
        });
        verified.forEach(this::serveById);
        auditedNanos = shared.clock().nanos();
        if (!lost.values().stream().allMatch(StoredObject::isLasting)) requestAudit();
    }

    private void serveById(VersionRecord record) {
        boolean isChange = record.derived() != null;
        ById providers = byId.computeIfAbsent(record, _ -> {
            BucketFiles files = new BucketFiles(
                    sourceOf(record.contents().getFirst()),
                    sourceOf(record.contents().getLast()),
                    shared.cache());
            Provider ofFiles =
                    new FileProvider(files, prefix.artifact(), record.scope(), /* isAnnounced= */ isChange).provider();
            shared.library().serve(ofFiles);
            return new ById(
                    files,
                    ofFiles,
                    new Provider(
                            new Marker.OfVersion(record.version().body()),
                            Provider.Reason.BUCKET,
                            record.scope(),
                            prefix.artifact()));
        });
        if (isChange && lossOf(record).isEmpty()) shared.library().serve(providers.ofVersion());
        else if (isChange) shared.library().withdraw(providers.ofVersion());
    }

    private BucketSource sourceOf(VersionRecord.Content archived) {
        return Objects.requireNonNull(sources.get(archived));
    }

    private Optional<AgentException> problemOf(
            StoredObject object, Inventory inventory, List<Deletion.Notice> deletions) {
        if (deletions.stream().anyMatch(notice -> notice.covers(object.path())))
            return Optional.of(ErrorCode.BUCKET_IN_USE.exception(
                    "an earlier cleaning may still delete " + object.path(),
                    "the archive continues within " + Deletion.LIFETIME.toMinutes() + " minutes"));
        return inventory.problemOf(object).or(() -> suspects.failureOf(object));
    }

    private void failed(StoredObject object, AgentException failure) {
        if (!suspects.add(object, failure)) return;
        log.warn("{}", failure.getMessage());
        requestAudit();
        onProblem.run();
    }

    boolean isSuspect(StoredObject object) {
        return suspects.failureOf(object).isPresent();
    }

    /** Those of all clusters, and the unreadable ones. */
    List<Listed> listed() {
        return List.copyOf(listed.values());
    }

    /** The intact records of this cluster. */
    Stream<VersionRecord> records() {
        return listed.values().stream()
                .flatMap(one -> Stream.ofNullable(one.record()))
                .filter(record -> record.cluster().equals(shared.cluster()));
    }

    /** Empty if the bucket has all of the version, and its record is verified. */
    Optional<AgentException> lossOf(VersionRecord record) {
        if (unverified.containsKey(record)) return Optional.of(unverified.get(record));
        return record.contents().stream()
                .flatMap(archived -> Stream.ofNullable(lost.get(archived)))
                .findFirst();
    }

    /** Serves nothing until the next refresh. */
    void withdraw() {
        withdrawAllBut(Set.of());
        listed.clear();
        requestAudit();
    }

    private void withdrawAllBut(Set<VersionRecord.Content> contents) {
        byId.entrySet().removeIf(entry -> {
            if (verified.contains(entry.getKey())
                    && contents.containsAll(entry.getKey().contents())) return false;
            shared.library().withdraw(entry.getValue().ofFiles());
            if (entry.getKey().derived() != null)
                shared.library().withdraw(entry.getValue().ofVersion());
            entry.getValue().files().close();
            return true;
        });
        sources.forEach((archived, source) -> {
            if (!contents.contains(archived)) shared.library().withdraw(source.provider());
        });
        sources.keySet().retainAll(contents);
        lost.keySet().retainAll(contents);
    }
}
