package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The object whose existence makes a version archived.
 *
 * @param cluster the id that the signatures cover
 * @param writers null unless a writer has signed the version
 * @param derived null unless the version is a change
 * @param index like {@code cuts} and {@code body}, the id of that content's {@link ObjectMap}
 */
record VersionRecord(
        int format,
        String cluster,
        SignedVersion version,
        @Nullable SignedWriters writers,
        ContentId index,
        @Nullable ContentId cuts,
        ContentId body,
        @Nullable Derived derived) {
    /** A content of the version, and the id of its map. */
    record Content(ContentId content, ContentId map, Scope scope) {}

    /**
     * What the archive has computed for a version that names neither an index nor a body. No signature covers it.
     *
     * @param index like {@code body}, the id of the content itself
     * @param checkpoint the contents of the chain's checkpoint
     */
    record Derived(ContentId index, ContentId body, List<Mapped> checkpoint) {
        Derived {
            if (index == null || body == null || checkpoint == null)
                throw new IllegalArgumentException("not a record of this format");
        }
    }

    record Mapped(ContentId content, ContentId map) {}

    VersionRecord {
        if (format != FormatMarker.FORMAT
                || cluster == null
                || version == null
                || index == null
                || body == null
                || version.tree().isChange() != (derived != null))
            throw new IllegalArgumentException("not a record of this format");
    }

    /** Empty if the version names none, or no valid one. */
    static Optional<ContentId> cutListOf(Map<String, String> attributes) {
        try {
            return Optional.ofNullable(attributes.get(TreeRequest.CUTS_ATTRIBUTE))
                    .map(ContentId::parse)
                    .filter(id -> id.layout().kind() == ChunkLayout.Kind.STANDARD);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    long number() {
        return version.number();
    }

    Scope scope() {
        return ArtifactVersion.of(version).scope();
    }

    boolean describes(ArtifactVersion other) {
        return ArtifactVersion.of(version).withoutCopyCount().equals(other.withoutCopyCount());
    }

    /** The index comes first, and the body last. */
    List<Content> contents() {
        List<Content> contents = new ArrayList<>();
        contents.add(new Content(derived == null ? version.tree().index() : derived.index(), index, scope()));
        if (derived != null)
            derived.checkpoint().forEach(one -> contents.add(new Content(one.content(), one.map(), scope())));
        Optional<ContentId> cutList = cutListOf(version.attributes());
        if (cuts != null && cutList.isPresent()) contents.add(new Content(cutList.get(), cuts, scope()));
        contents.add(new Content(derived == null ? version.body() : derived.body(), body, scope()));
        return contents;
    }
}
