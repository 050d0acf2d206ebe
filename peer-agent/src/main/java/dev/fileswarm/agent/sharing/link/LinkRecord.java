package dev.fileswarm.agent.sharing.link;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.gateway.LinkRequest;
import dev.fileswarm.protocol.content.Digest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A link as the home stores it.
 *
 * @param id the secret in its URL
 * @param tokenHash of the gateway's token, so that a new token revokes the link
 * @param url as it was made
 * @param subject what it opens, for people
 * @param root the gateway's path that it opens, with everything below
 * @param tree null unless that is in an artifact
 * @param drop null unless it takes uploads
 */
public record LinkRecord(
        String id,
        String tokenHash,
        Instant expires,
        String url,
        String subject,
        List<String> root,
        @Nullable Tree tree,
        @Nullable Drop drop) {
    private static final int NAME_DIGITS = 8;

    public LinkRecord {
        Objects.requireNonNull(id);
        Objects.requireNonNull(expires);
        root = List.copyOf(root);
    }

    /**
     * A part of an artifact.
     *
     * @param version the one that the link opens, or that its tag had at first
     * @param tag null unless the link follows it
     * @param isPrivate whether its maker knew that the artifact is private
     * @param isPinned whether history keeps its files, and serves them to the link
     */
    public record Tree(
            ArtifactVersion version, @Nullable String tag, String path, boolean isPrivate, boolean isPinned) {}

    /**
     * Where uploads go.
     *
     * @param upload with the folder's real path
     * @param mounts those above it, so that nothing is written in place of a missing disk
     */
    public record Drop(LinkRequest.Upload upload, List<String> mounts) {
        public Path folder() {
            return Path.of(upload.folder());
        }
    }

    /** Holds the unfinished uploads. Scans leave it out, as they do an unfinished download. */
    public Path partsFolder() {
        return Objects.requireNonNull(drop)
                .folder()
                .resolve(".uploads." + name().substring(GuestLink.NAME_PREFIX.length()) + ".part");
    }

    /** Names the link without giving it away. */
    public String name() {
        return GuestLink.NAME_PREFIX + Digest.sha256(id).toString().substring(0, NAME_DIGITS);
    }

    public GuestLink describe() {
        return new GuestLink(name(), url, subject, expires);
    }

    LinkRecord unpinned() {
        return tree == null
                ? this
                : new LinkRecord(
                        id,
                        tokenHash,
                        expires,
                        url,
                        subject,
                        root,
                        new Tree(tree.version(), tree.tag(), tree.path(), tree.isPrivate(), /* isPinned= */ false),
                        drop);
    }
}
