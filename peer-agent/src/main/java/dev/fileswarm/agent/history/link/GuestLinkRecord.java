package dev.fileswarm.agent.history.link;

import dev.fileswarm.agent.history.store.Pin;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
 * @param hasEnded whether its subject was removed
 */
public record GuestLinkRecord(
        String id,
        String tokenHash,
        Instant expires,
        String url,
        String subject,
        List<String> root,
        @Nullable Tree tree,
        @Nullable Drop drop,
        boolean hasEnded) {
    private static final int NAME_DIGITS = 8;

    public GuestLinkRecord {
        Objects.requireNonNull(id);
        Objects.requireNonNull(expires);
        root = List.copyOf(root);
    }

    /**
     * A part of an artifact.
     *
     * @param version the one that the link opens, or else the last one to which it has followed its tag
     * @param tag null unless the link follows it
     * @param isPrivate whether its maker knew that the artifact is private
     * @param isPinned whether history keeps its files, and serves them to the link
     */
    public record Tree(
            ArtifactVersion version, @Nullable String tag, String path, boolean isPrivate, boolean isPinned) {
        Reference reference() {
            return version.artifact()
                    .at(tag == null ? new Reference.Version(version.number()) : new Reference.Tag(tag));
        }
    }

    /**
     * Where uploads go.
     *
     * @param upload with the folder's real path
     * @param mounts those above it, so that nothing is written in place of a missing disk
     */
    public record Drop(GuestLinkRequest.Upload upload, List<String> mounts) {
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

    public GuestLink describe(long uses) {
        return new GuestLink(name(), url, subject, expires, uses);
    }

    /** Whether it was made for a folder, and not for a file. */
    public boolean opensFolder() {
        return url.endsWith("/");
    }

    /** The files that history keeps for this link while it is live. */
    public Optional<Pin> pin() {
        return tree != null && tree.isPinned() ? Optional.of(new Pin(tree.version(), tree.path())) : Optional.empty();
    }

    GuestLinkRecord advancedTo(ArtifactVersion version) {
        Tree old = Objects.requireNonNull(tree);
        return with(new Tree(version, old.tag(), old.path(), old.isPrivate(), old.isPinned()));
    }

    GuestLinkRecord ended() {
        return new GuestLinkRecord(id, tokenHash, expires, url, subject, root, tree, drop, /* hasEnded= */ true);
    }

    private GuestLinkRecord with(Tree changed) {
        return new GuestLinkRecord(id, tokenHash, expires, url, subject, root, changed, drop, hasEnded);
    }
}
