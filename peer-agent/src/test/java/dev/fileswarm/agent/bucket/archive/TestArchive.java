package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.NoAnnouncements;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A machine that archives one artifact, with the real lease, cache and cleaning, but without a tracker. */
final class TestArchive implements AutoCloseable {
    static final BucketPath PREFIX = BucketPath.parse("s3://bucket/store");
    static final BucketPath MODEL = PREFIX.resolve("anna/model");

    final Requests requests;
    final BucketArchive bucket;

    /** The numbers of the versions whose signatures this machine refuses. */
    final Set<Long> refused = new HashSet<>();

    private final Library library = new Library(new NoAnnouncements());
    private final ObjectCache cache;
    private final WriteLease lease;

    TestArchive(String name, ObjectStore store, Clock clock, Path folder) throws IOException {
        requests = new Requests(store);
        cache = new ObjectCache(requests.store, folder.resolve(name), 1 << 20, DiskRoom.withoutReserve(), clock);
        // The lease is renewed only when it is used, and not in real time.
        lease = WriteLease.start(requests.store, PREFIX, new WriteLease.Holder(name, name), clock, Duration.ofDays(1));
        bucket = new BucketArchive(
                new Buckets.Shared(requests.store, cache, library, "cluster", this::verify, clock),
                new ArtifactPrefix(requests.store, MODEL),
                lease,
                () -> {});
    }

    private void verify(Reference version, VersionProof proof) throws AgentException {
        if (refused.contains(proof.version().number()))
            throw ErrorCode.BAD_SIGNATURE.exception("the signature of " + version + " is invalid", "");
    }

    /** Uploads a version unless the bucket has it, and returns whether it then counts as archived. */
    boolean archive(TestVersion version) throws AgentException, IOException, InterruptedException {
        bucket.refresh();
        if (has(version)) return true;
        try (var _ = library.serve(new Provider(version.body(), Provider.Reason.TREE, Scope.PUBLIC))) {
            bucket.upload(version.signed(), null, version.index(), Optional.empty(), List.of(), _ -> {});
        }
        return has(version);
    }

    boolean has(TestVersion version) {
        return bucket.has(version.version());
    }

    /** Looks at every object, as after an hour. */
    void audit() throws AgentException, IOException, InterruptedException {
        bucket.recheck();
        bucket.refresh();
    }

    /** Keeps the tagged versions and one other. */
    void clean(BucketArchive.Tag... tags) throws AgentException, IOException, InterruptedException {
        bucket.refresh();
        bucket.removeSurplus(
                List.of(tags),
                Stream.of(tags).map(tag -> tag.move().version().number()).collect(Collectors.toSet()),
                1);
        bucket.sweep();
    }

    /** Reads the body as a downloader does. */
    String serve(TestVersion version) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) version.signed().size());
        library.find(version.signed().body(), Scope.PUBLIC)
                .filter(source -> source.held().isComplete())
                .orElseThrow()
                .read(new BlockRun(new ChunkIndex(0), 0, 1), bytes);
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }

    @Override
    public void close() {
        requests.reset();
        bucket.close();
        lease.close();
        cache.close();
    }
}
