package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;

/**
 * A source of the files of an artifact, and who may read them. As a content, it is the one id that stands for all those files.
 *
 * @param isAnnounced false for the copy of a version with a body, which other machines find by its index
 */
public record FileProvider(FileSource source, ArtifactId artifact, Scope scope, boolean isAnnounced) implements Marker {
    /** The id under which the files of an artifact are announced and requested. It cannot be guessed for a private artifact. */
    public static ContentId idOf(ArtifactId artifact, Scope scope) {
        return new ContentId(
                Digest.sha256("fileswarm-files/1\n" + artifact.canonical() + "\n" + scope.suffix()),
                ChunkLayout.standard(1));
    }

    public Provider provider() {
        return new Provider(this, Provider.Reason.FILES, scope, artifact);
    }

    @Override
    public ContentId content() {
        return idOf(artifact, scope);
    }

    @Override
    public ChunkSet held() {
        return isAnnounced ? ChunkSet.all(1) : ChunkSet.none(1);
    }
}
