package dev.fileswarm.agent.sync.remote;

import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.FileOrigin;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Marker;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Serves the files of a synced folder by id, tells the tracker which version it has all of, and links to the other members. */
@NullMarked
public final class Serving implements AutoCloseable {
    /** A large file without a source gives up its turn after this time. */
    private static final FetchOptions OPTIONS = FetchOptions.givingUpAfter(5);

    private final ArtifactId artifact;
    private final Transfers transfers;
    private final FileHashes hashes;
    private final FileSource files;

    private @Nullable FileOrigin origin;
    private @Nullable FileFetch fetch;
    private Library.Registration held = () -> {};
    private Library.Registration mark = () -> {};
    private @Nullable ContentId marked;

    public Serving(ArtifactId artifact, Transfers transfers, FileHashes hashes, FileSource files) {
        this.artifact = artifact;
        this.transfers = transfers;
        this.hashes = hashes;
        this.files = files;
    }

    /**
     * Serves and fetches in the scope of a version, which changes if the artifact becomes private.
     *
     * @param body the index of a version with a body, whose holders have files too; null if there is none
     */
    public FileFetch follow(Scope scope, @Nullable ContentId body) {
        FileOrigin next = new FileOrigin(artifact, scope, body);
        if (fetch != null && next.equals(origin)) return fetch;
        if (origin == null || !origin.scope().equals(scope)) {
            held.close();
            held = transfers
                    .library()
                    .serve(new FileProvider(files, artifact, scope, /* isAnnounced= */ true).provider());
        }
        if (fetch != null) fetch.close();
        origin = next;
        fetch = new FileFetch(transfers, hashes, next, OPTIONS);
        return fetch;
    }

    /** Makes the tracker count this machine as a copy of a version, in place of the former one. */
    public void hasAllOf(ArtifactVersion version) {
        if (!version.tree().isChange() || version.body().equals(marked)) return;
        try (Library.Registration _ = transfers.library().batch()) {
            mark.close();
            mark = transfers
                    .library()
                    .serve(new Provider(
                            new Marker.OfVersion(version.body()), Provider.Reason.SYNC, version.scope(), artifact));
            marked = version.body();
        }
    }

    @Override
    public void close() {
        mark.close();
        held.close();
        if (fetch != null) fetch.close();
    }
}
