package dev.fileswarm.agent.service.download;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.tree.staging.HardLinkPolicy;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The tree that a download fetches, as a signed version describes it.
 *
 * @param id the tree id
 * @param size the sum of the sizes of all its files
 * @param cuts the content id of the cut list; null if the version has none
 * @param include gitignore-style patterns of the paths to fetch; all paths if empty
 * @param exclude patterns of the paths to leave out
 * @param outsideLinks whether links that leave the tree are allowed
 * @param hardLinks null unless the copy shares files with other versions
 * @param scopeId null for a public version
 * @param patch the name of the version's patch; null if it has none
 * @param base the versions that this one builds on; null if it names none
 * @param choice null if the version was asked for by its number
 * @param path the folder or file of the tree that becomes the target, and to which the patterns are relative; empty for the root
 */
@NullMarked
public record TreeRequest(
        TreeId id,
        ArtifactId artifact,
        long version,
        long size,
        long files,
        @Nullable String cuts,
        List<String> include,
        List<String> exclude,
        boolean outsideLinks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable HardLinks hardLinks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String scopeId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String patch,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String base,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Choice choice,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String path) {
    /** The attribute of a version that holds the content id of its cut list. */
    public static final String CUTS_ATTRIBUTE = "cuts";

    public static final String PATCH_ATTRIBUTE = "patch";

    /** The attribute that lists the versions whose changes a version includes. */
    public static final String BASE_ATTRIBUTE = "base";

    /** The attribute that marks the versions of a synced folder. See {@code SyncMark}. */
    public static final String SYNC_ATTRIBUTE = "sync";

    /** The attribute that marks the versions of a watched folder, whose subscribers keep history. */
    public static final String WATCH_ATTRIBUTE = "watch";

    /** The attributes that only guide updates, and so do not tell versions apart. */
    public static final Set<String> HINT_ATTRIBUTES =
            Set.of(CUTS_ATTRIBUTE, PATCH_ATTRIBUTE, BASE_ATTRIBUTE, SYNC_ATTRIBUTE, WATCH_ATTRIBUTE);

    /** The tag that led to the version, and whether only a released version was wanted. */
    public record Choice(String tag, boolean released) {}

    /**
     * Marks a copy whose files may be hard links.
     *
     * @param base the absolute path of the downloaded version whose unchanged files are linked; null for none
     * @param policy absent in an old stored download
     * @param spare the absolute path at which folders of pruned versions are kept for reuse; null for none
     */
    public record HardLinks(
            @Nullable String base,
            HardLinkPolicy policy,
            @Nullable String spare) {
        public static final HardLinks WITHOUT_BASE = new HardLinks(null, HardLinkPolicy.NONE, null);

        public HardLinks {
            if (policy == null) policy = HardLinkPolicy.EXCEPT_ONNX;
        }
    }

    public TreeRequest {
        if (id == null || artifact == null) throw new IllegalArgumentException("a tree id and an artifact are needed");
        include = include == null ? List.of() : List.copyOf(include);
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
        path = path == null ? "" : path;
    }

    public static TreeRequest of(
            ArtifactVersion version, List<String> include, List<String> exclude, boolean outsideLinks) {
        return new TreeRequest(
                version.tree(),
                version.artifact(),
                version.number(),
                version.size(),
                version.files(),
                version.attributes().get(CUTS_ATTRIBUTE),
                include,
                exclude,
                outsideLinks,
                null,
                version.scope().toStored(),
                version.attributes().get(PATCH_ATTRIBUTE),
                version.attributes().get(BASE_ATTRIBUTE),
                null,
                "");
    }

    public TreeRequest withHardLinks(HardLinks links) {
        return new TreeRequest(
                id,
                artifact,
                version,
                size,
                files,
                cuts,
                include,
                exclude,
                outsideLinks,
                links,
                scopeId,
                patch,
                base,
                choice,
                path);
    }

    public TreeRequest at(String newPath) {
        return new TreeRequest(
                id,
                artifact,
                version,
                size,
                files,
                cuts,
                include,
                exclude,
                outsideLinks,
                hardLinks,
                scopeId,
                patch,
                base,
                choice,
                newPath);
    }

    /** Notes the tag, if the user's reference names one. */
    public TreeRequest chosenBy(Reference reference, boolean released) {
        return withHints(
                patch,
                base,
                reference.selector() instanceof Reference.Tag tag ? new Choice(tag.name(), released) : null);
    }

    /** The same part of another version, chosen in the same way. */
    public TreeRequest withVersion(ArtifactVersion other) {
        TreeRequest next = of(other, include, exclude, outsideLinks);
        return next.withHints(next.patch, next.base, choice).at(path);
    }

    /** The same files, without what only a working copy records. */
    public TreeRequest withoutHistory() {
        return withHints(patch, null, null);
    }

    private TreeRequest withHints(@Nullable String newPatch, @Nullable String newBase, @Nullable Choice newChoice) {
        return new TreeRequest(
                id,
                artifact,
                version,
                size,
                files,
                cuts,
                include,
                exclude,
                outsideLinks,
                hardLinks,
                scopeId,
                newPatch,
                newBase,
                newChoice,
                path);
    }

    /** Such as {@code anna/model:v7}. */
    public Reference reference() {
        return artifact.at(new Reference.Version(version));
    }

    public Scope scope() {
        return Scope.ofStored(scopeId);
    }
}
