package dev.fileswarm.agent.bucket.archive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.BucketAccess;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the bucket archives of an agent share: the client, the cache and the leases. None exists before a bucket is used. Thread-safe. */
public final class Buckets implements AutoCloseable {
    /** The parts that every archive uses. */
    record Shared(
            ObjectStore store, ObjectCache cache, Library library, String cluster, ProofCheck proofs, Clock clock) {}

    /** Fails unless the owner of the artifact, or one of its writers, has signed the version. */
    interface ProofCheck {
        void verify(Reference version, VersionProof proof) throws AgentException, IOException;
    }

    private final BucketSettings settings;
    private final Path storeFolder;
    private final DiskRoom room;
    private final Library library;
    private final String cluster;
    private final ProofCheck proofs;
    private final WriteLease.Holder self;

    @GuardedBy("this")
    private final Map<BucketPath, WriteLease> leases = new HashMap<>();

    @GuardedBy("this")
    private @Nullable Shared shared;

    public Buckets(
            BucketSettings settings,
            Path storeFolder,
            DiskRoom room,
            Library library,
            Artifacts artifacts,
            PeerName name) {
        this.settings = settings;
        this.storeFolder = storeFolder;
        this.room = room;
        this.library = library;
        this.cluster = artifacts.trackerId();
        this.proofs = artifacts.proofs()::verify;
        this.self = new WriteLease.Holder(name.value(), artifacts.ownKey().toString());
    }

    public Transit transit() {
        return new Transit(storeFolder, library);
    }

    /**
     * Returns the archive of an artifact, which is empty until it is refreshed.
     *
     * @param onProblem hears that a read has failed; must not block
     */
    public synchronized BucketArchive open(BucketPath prefix, Reference artifact, Runnable onProblem)
            throws AgentException, IOException {
        Shared parts = shared();
        WriteLease lease =
                leases.computeIfAbsent(prefix, _ -> WriteLease.start(parts.store(), prefix, self, parts.clock()));
        return new BucketArchive(parts, ArtifactPrefix.of(parts.store(), prefix, artifact), lease, onProblem);
    }

    /** Fails unless the prefix can be read, and finds out whether it can be written. */
    public BucketAccess check(BucketPath prefix) throws AgentException, IOException, InterruptedException {
        return BucketCheck.run(shared().store(), prefix);
    }

    /** The same without an agent. */
    public static BucketAccess check(Map<String, String> environment, BucketPath prefix)
            throws AgentException, IOException, InterruptedException {
        try (ObjectStore store = ObjectStore.open(environment)) {
            return BucketCheck.run(store, prefix);
        }
    }

    /** The artifacts of a pattern that have a version below the prefix, as {@code OWNER/NAME}, except those at the given locations. */
    public List<String> storedArtifacts(BucketPath prefix, TagPattern pattern, Set<String> except)
            throws AgentException, IOException, InterruptedException {
        return List.copyOf(versionCounts(prefix, pattern, except).keySet());
    }

    /** The highest number of versions that an artifact of the pattern has below the prefix. */
    public int mostVersions(BucketPath prefix, TagPattern pattern)
            throws AgentException, IOException, InterruptedException {
        return versionCounts(prefix, pattern, Set.of()).values().stream().reduce(0, Math::max);
    }

    private Map<String, Integer> versionCounts(BucketPath prefix, TagPattern pattern, Set<String> except)
            throws AgentException, IOException, InterruptedException {
        ObjectStore store = shared().store();
        BucketPath owner = prefix.resolve(pattern.owner().lowerCase());
        List<String> names = pattern.name() == null
                ? store.listFolders(owner)
                : List.of(pattern.name().value());
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (String name : names) {
            BucketPath path = owner.resolve(name);
            if (except.contains(path.toString())) continue;
            int count = new ArtifactPrefix(store, path).records().size();
            if (count > 0) counts.put(pattern.owner() + "/" + name, count);
        }
        return counts;
    }

    /** Releases the leases of all other prefixes. */
    public synchronized void retain(Set<BucketPath> prefixes) {
        leases.forEach((prefix, lease) -> {
            if (!prefixes.contains(prefix)) lease.close();
        });
        leases.keySet().retainAll(prefixes);
        if (prefixes.isEmpty() && shared != null) {
            shared.cache().close();
            shared.store().close();
            shared = null;
        }
    }

    private synchronized Shared shared() throws AgentException, IOException {
        if (shared == null) {
            ObjectStore store = ObjectStore.open(settings.environment());
            shared = new Shared(
                    store,
                    new ObjectCache(
                            store, StoreFile.BUCKET_CACHE.in(storeFolder), settings.cacheBytes(), room, Clock.system()),
                    library,
                    cluster,
                    proofs,
                    Clock.system());
        }
        return shared;
    }

    @Override
    public void close() {
        retain(Set.of());
    }
}
