package dev.fileswarm.agent.folder.served;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.offer.OfferNames;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.File;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The record of one version that this machine serves from one path, and the rules by which one such copy replaces another. Immutable.
 *
 * <p>A folder normally serves only its latest push or download. Snapshots stay beside later versions, and so do the parts of one version
 * that were downloaded separately. A watch {@linkplain #retires retires} its earlier versions, which stay served from their caches.
 *
 * <p>The components are the format of {@code copy.json}. A new one is nullable, or needs a migration.
 *
 * @param cuts the content id of the cut list; null if this copy has none
 * @param path the absolute path that was pushed or downloaded to
 * @param include with {@code exclude}, the patterns of a partial download
 * @param heldChunks the chunks of the body that a partial download can serve, in hex; null for all
 * @param followsLinks whether the paths of the tree lead through symbolic links
 * @param missingSinceMillis when the path was found missing, since 1970; 0 while it exists
 * @param scopeId null for a public version
 * @param push what the folder's working copy records; null for a download, and in an old record
 * @param watched null unless the folder was watched when it was pushed
 */
public record ServedCopy(
        Origin origin,
        ArtifactId artifact,
        long version,
        TreeId tree,
        ContentId body,
        @Nullable String cuts,
        String path,
        List<String> include,
        List<String> exclude,
        @Nullable String heldChunks,
        boolean followsLinks,
        long missingSinceMillis,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String scopeId,
        @JsonInclude(JsonInclude.Include.NON_NULL) FolderEvent.@Nullable Pushed push,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Watched watched) {

    /** Who has pushed a watched folder. */
    public enum Watched {
        BY_HAND,
        BY_WATCH
    }

    /** Where the copy came from. */
    public enum Origin {
        PUSHED,
        /** Pushed, and served from a copy in the home. */
        SNAPSHOT,
        DOWNLOADED
    }

    public static ServedCopy pushed(
            ArtifactVersion version,
            @Nullable ContentId cuts,
            Path path,
            PushRequest request,
            @Nullable Watched watched) {
        return new ServedCopy(
                request.options().snapshot() ? Origin.SNAPSHOT : Origin.PUSHED,
                version.artifact(),
                version.number(),
                version.tree(),
                version.body(),
                cuts == null ? null : cuts.toString(),
                path.toString(),
                List.of(),
                List.of(),
                null,
                !request.options().snapshot() && request.options().links() == SymbolicLinkPolicy.FOLLOW,
                0,
                version.scope().toStored(),
                new FolderEvent.Pushed(
                        KnownVersion.of(version), request.target().tag().name(), request.options()),
                watched);
    }

    /** A snapshot that belongs to no folder of the user's. */
    static ServedCopy rebuilt(ArtifactVersion version, Path snapshot) {
        return new ServedCopy(
                Origin.SNAPSHOT,
                version.artifact(),
                version.number(),
                version.tree(),
                version.body(),
                null,
                snapshot.toString(),
                List.of(),
                List.of(),
                null,
                false,
                0,
                version.scope().toStored(),
                null,
                null);
    }

    static ServedCopy downloaded(TreeRequest request, ContentId body, boolean hasCuts, Path path, ChunkSet held) {
        return new ServedCopy(
                Origin.DOWNLOADED,
                request.artifact(),
                request.version(),
                request.id(),
                body,
                hasCuts ? request.cuts() : null,
                path.toString(),
                request.include(),
                request.exclude(),
                held.isComplete() ? null : HexFormat.of().formatHex(held.toMap()),
                false,
                0,
                request.scopeId(),
                null,
                null);
    }

    ServedCopy missingSince(long millis) {
        return at(path, millis);
    }

    ServedCopy movedTo(Path newPath) {
        return at(newPath.toString(), 0);
    }

    private ServedCopy at(String newPath, long missingMillis) {
        return new ServedCopy(
                origin,
                artifact,
                version,
                tree,
                body,
                cuts,
                newPath,
                include,
                exclude,
                heldChunks,
                followsLinks,
                missingMillis,
                scopeId,
                push,
                watched);
    }

    public Scope scope() {
        return Scope.ofStored(scopeId);
    }

    /** Such as {@code anna/model:v7}. */
    public Reference reference() {
        return artifact.at(new Reference.Version(version));
    }

    /** Without a body, the copy serves its files only by id, and {@link #body} is the version's stand-in. */
    public boolean hasBody() {
        return !tree.isChange();
    }

    /** Whether the copy has the hashes of the blocks of all its files, from which a later scan can go on. */
    public boolean hasAllBlockHashes() {
        return heldChunks == null && (hasBody() || push != null);
    }

    boolean isDownloaded() {
        return origin == Origin.DOWNLOADED;
    }

    boolean isMissing() {
        return missingSinceMillis != 0;
    }

    PathFilter selection() {
        return PathFilter.of(include, exclude);
    }

    /** Whether this is a copy of the version, or of any version if the reference has no number. */
    boolean isOf(Reference reference) {
        if (reference.selector() instanceof Reference.Version wanted && wanted.number() != version) return false;
        return artifact.equals(reference.artifact());
    }

    Share toShare() {
        return new Share(
                reference().toString(),
                body.toString(),
                body.sizeBytes(),
                body.layout().chunkCount(),
                path);
    }

    /** The chunks that can be served while no file has changed. */
    ChunkSet chunks() {
        int count = body.layout().chunkCount();
        return heldChunks == null
                ? ChunkSet.all(count)
                : ChunkSet.fromMap(count, HexFormat.of().parseHex(heldChunks));
    }

    /** Whether adding this copy makes the other one obsolete. Snapshots of earlier versions stay. */
    boolean replaces(ServedCopy other) {
        return path.equals(other.path) && replacesInSamePlace(other);
    }

    /** Like {@link #replaces}, for a copy whose path is known to lead to the same files. */
    boolean replacesInSamePlace(ServedCopy other) {
        if (origin == Origin.DOWNLOADED) {
            boolean isWhole = include.isEmpty() && exclude.isEmpty();
            boolean isSamePart = include.equals(other.include) && exclude.equals(other.exclude);
            return other.origin == Origin.DOWNLOADED && (isWhole || isSamePart || !tree.equals(other.tree));
        }
        if (other.origin == Origin.SNAPSHOT)
            return origin == Origin.SNAPSHOT && reference().equals(other.reference());
        return artifact.equals(other.artifact) && !retires(other);
    }

    /** Whether a watch has pushed this copy over the other, which is then served from its cache. */
    boolean retires(ServedCopy other) {
        return watched == Watched.BY_WATCH
                && origin == Origin.PUSHED
                && other.origin == Origin.PUSHED
                && path.equals(other.path)
                && artifact.equals(other.artifact)
                && scope().equals(other.scope())
                && version != other.version;
    }

    /** Whether a word of {@code withdraw} names this copy: exactly, by a path above it, or by the artifact's bare name. */
    boolean isNamedBy(String word) {
        if (PathNames.current().isAbsolute(word)) return Path.of(path).startsWith(word);
        return isNamedExactlyBy(word) || artifact.isNamedBy(word) || isPrivateOfferOf(word);
    }

    private boolean isPrivateOfferOf(String fileName) {
        return origin == Origin.PUSHED
                && scopeId != null
                && path.endsWith(File.separator + fileName)
                && OfferNames.isArtifactOf(fileName, artifact.name().value());
    }

    boolean isWithdrawnBy(List<String> words) {
        return words.stream().anyMatch(origin == Origin.SNAPSHOT ? this::isNamedExactlyBy : this::isNamedBy);
    }

    /** Whether the word is the tree id, {@code OWNER/NAME}, or a reference with the version. */
    boolean isNamedExactlyBy(String word) {
        return word.equals(tree.toString())
                || (word.contains("/") && artifact.isNamedBy(word))
                || artifact.isNamedBy(word, version);
    }
}
