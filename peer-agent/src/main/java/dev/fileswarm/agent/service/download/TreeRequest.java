package dev.fileswarm.agent.service.download;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.tree.staging.HardLinkPolicy;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.signing.Scope;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The tree that a download fetches, as a signed version describes it.
 *
 * @param id the tree id
 * @param artifact {@code OWNER/NAME}
 * @param size the sum of the sizes of all its files
 * @param cuts the content id of the cut list; null if the version has none
 * @param include gitignore-style patterns of the paths to fetch; all paths if empty
 * @param exclude patterns of the paths to leave out
 * @param outsideLinks whether links that leave the tree are allowed
 * @param hardLinks null unless the copy shares files with other versions
 * @param scopeId null for a public version
 * @param patch the name of the version's patch; null if it has none
 */
@NullMarked
public record TreeRequest(
        String id,
        String artifact,
        long version,
        long size,
        long files,
        @Nullable String cuts,
        List<String> include,
        List<String> exclude,
        boolean outsideLinks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable HardLinks hardLinks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String scopeId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String patch) {
    /** The attribute of a version that holds the content id of its cut list. */
    public static final String CUTS_ATTRIBUTE = "cuts";

    public static final String PATCH_ATTRIBUTE = "patch";

    /** The attributes that only speed up updates, and so do not tell versions apart. */
    public static final Set<String> HINT_ATTRIBUTES = Set.of(CUTS_ATTRIBUTE, PATCH_ATTRIBUTE);

    /**
     * Marks a copy whose files may be hard links.
     *
     * @param base the absolute path of the downloaded version whose unchanged files are linked; null for none
     * @param policy absent in the stored downloads of earlier releases
     */
    public record HardLinks(@Nullable String base, HardLinkPolicy policy) {
        public static final HardLinks WITHOUT_BASE = new HardLinks(null, HardLinkPolicy.NONE);

        public HardLinks {
            if (policy == null) policy = HardLinkPolicy.EXCEPT_ONNX;
        }
    }

    public TreeRequest {
        if (id == null || artifact == null) throw new IllegalArgumentException("a tree id and an artifact are needed");
        include = include == null ? List.of() : List.copyOf(include);
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
    }

    public static TreeRequest of(
            ArtifactVersion version, List<String> include, List<String> exclude, boolean outsideLinks) {
        return new TreeRequest(
                version.tree(),
                version.owner() + "/" + version.name(),
                version.number(),
                version.size(),
                version.files(),
                version.attributes().get(CUTS_ATTRIBUTE),
                include,
                exclude,
                outsideLinks,
                null,
                version.scope().toStored(),
                version.attributes().get(PATCH_ATTRIBUTE));
    }

    public TreeRequest withHardLinks(HardLinks links) {
        return new TreeRequest(
                id, artifact, version, size, files, cuts, include, exclude, outsideLinks, links, scopeId, patch);
    }

    public TreeRequest withoutPatch() {
        return new TreeRequest(
                id, artifact, version, size, files, cuts, include, exclude, outsideLinks, hardLinks, scopeId, null);
    }

    /** Such as {@code anna/model:v7}. */
    public String reference() {
        return artifact + ":v" + version;
    }

    public Scope scope() {
        return Scope.ofStored(scopeId);
    }
}
