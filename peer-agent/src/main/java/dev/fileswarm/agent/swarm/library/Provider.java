package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import org.jspecify.annotations.Nullable;

/**
 * A source of verified bytes of one content, the reason why the agent has it, and who may read it.
 *
 * @param artifact for the parts of a finished copy of a version; otherwise null
 */
public record Provider(
        ContentSource source,
        Reason reason,
        Scope scope,
        @Nullable ArtifactId artifact) {
    /** Why the agent holds a content. */
    public enum Reason {
        /** A whole file that was offered or downloaded. */
        FILE,
        /** The body of a pushed or received tree. */
        TREE,
        /** The mark that a synced folder has all files of a version. */
        SYNC,

        /** The index, the cut list or the patch of a tree. */
        METADATA,
        /** The files of an artifact, which are read by their ids. */
        FILES,
        /** An unfinished download. */
        DOWNLOAD,
        /** Chunks in the cache of the gateway or of a stream. */
        CACHE,
        /** Objects in the bucket of an archive. */
        BUCKET
    }

    public Provider(ContentSource source, Reason reason, Scope scope) {
        this(source, reason, scope, null);
    }

    public Provider in(ArtifactId artifact) {
        return new Provider(source, reason, scope, artifact);
    }

    public static Provider of(PartFile unfinished) {
        return new Provider(new PartFileSource(unfinished), Reason.DOWNLOAD, unfinished.scope());
    }

    public ContentId content() {
        return source.content();
    }

    boolean isAnnounced() {
        return !(source instanceof FileProvider files) || files.isAnnounced();
    }
}
