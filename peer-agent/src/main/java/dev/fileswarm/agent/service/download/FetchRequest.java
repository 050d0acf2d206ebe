package dev.fileswarm.agent.service.download;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What to fetch, where to put it, and how. */
@NullMarked
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = FetchRequest.File.class, name = "file"),
    @JsonSubTypes.Type(value = FetchRequest.Chunks.class, name = "chunks"),
    @JsonSubTypes.Type(value = FetchRequest.Tree.class, name = "tree")
})
public sealed interface FetchRequest {
    /**
     * A whole file.
     *
     * @param offer null if the file was chosen by its id
     */
    record File(
            String content,
            FetchTarget destination,
            FetchOptions options,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Offered offer)
            implements FetchRequest {
        public File(String content, FetchTarget destination, FetchOptions options) {
            this(content, destination, options, null);
        }
    }

    /** The name under which these machines offered a file when it was chosen. Another content of theirs under that name replaces it. */
    record Offered(String name, List<String> owners) {
        public Offered {
            owners = List.copyOf(owners);
        }

        /** Returns null if no row has that content and name. */
        public static @Nullable Offered among(List<FileRow> rows, String content, String name) {
            List<String> owners = rows.stream()
                    .filter(row -> row.content().equals(content) && row.name().equals(name))
                    .map(FileRow::owner)
                    .toList();
            return owners.isEmpty() ? null : new Offered(name, owners);
        }
    }

    /** Some chunks of a file. They stay in its partial file, and the file gets its name when it has all of them. */
    record Chunks(String content, List<Integer> chunks, FetchTarget destination, FetchOptions options)
            implements FetchRequest {
        public Chunks {
            chunks = List.copyOf(chunks);
        }
    }

    /** A version of an artifact. The content is the body of its tree. */
    record Tree(String content, TreeRequest tree, FetchTarget destination, FetchOptions options)
            implements FetchRequest {}

    /** The whole content id. */
    String content();

    FetchTarget destination();

    FetchOptions options();

    /** A whole file with the default options. */
    static FetchRequest whole(ContentId content, Path folder, String fileName) {
        return new File(content.toString(), new FetchTarget(folder, fileName, false), FetchOptions.DEFAULT);
    }

    /** A path of a version that is not saved anywhere. */
    static Tree toStream(ArtifactVersion version, String path, FetchOptions options) {
        TreeRequest tree = TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ true)
                .at(path);
        return new Tree(
                version.body().toString(),
                tree,
                new FetchTarget(
                        Path.of("/"), new PathReference(version.artifact().latest(), path).name(), false),
                options);
    }

    /** The same, paused after a percentage; null for no pause. */
    default FetchRequest pausedAfter(@Nullable Integer percent) {
        return with(destination(), options().withPauseAt(percent));
    }

    /** The same, with the permissions of new files set by this umask. */
    default FetchRequest withUmask(Umask umask) {
        return with(destination().withUmask(umask), options());
    }

    /** The same, drawing on these paths before those that it already has. */
    default FetchRequest withReuse(List<String> paths) {
        return with(
                destination(),
                options()
                        .withReuse(Stream.concat(paths.stream(), options().reuse().stream())
                                .distinct()
                                .toList()));
    }

    default FetchRequest with(FetchTarget destination, FetchOptions options) {
        return switch (this) {
            case File file -> new File(file.content(), destination, options, file.offer());
            case Chunks part -> new Chunks(part.content(), part.chunks(), destination, options);
            case Tree tree -> new Tree(tree.content(), tree.tree(), destination, options);
        };
    }

    default ContentId contentId() {
        return ContentId.parse(content());
    }

    default ScopedContent scopedContent() {
        return new ScopedContent(
                contentId(), this instanceof Tree version ? version.tree().scope() : Scope.PUBLIC);
    }

    default String fileName() {
        return destination().name();
    }

    default String folder() {
        return destination().folder();
    }

    default Path folderPath() {
        return Path.of(folder());
    }

    /** The path of the finished file or folder. */
    default Path target() {
        return folderPath().resolve(fileName());
    }

    /** The reference of the version if a subscription downloads it. Only subscriptions ask for hard links. */
    default Optional<String> subscribedVersion() {
        return this instanceof Tree version && version.tree().hardLinks() != null
                ? Optional.of(version.tree().reference().toString())
                : Optional.empty();
    }

    /** How a tag has led to the version; empty for a file, or for a version that was asked for by its number. */
    default Optional<TreeRequest.Choice> choice() {
        return this instanceof Tree version ? Optional.ofNullable(version.tree().choice()) : Optional.empty();
    }

    /** What an earlier run left of the download. */
    default LeftFile left() throws StoreException {
        return this instanceof Tree
                ? LeftFile.ofTree(folderPath(), fileName(), scopedContent())
                : LeftFile.of(folderPath(), fileName(), contentId());
    }

    /** Whether another request for the same target continues the partial data of this one. */
    default boolean sharesPartialData(FetchRequest other) {
        return scopedContent().equals(other.scopedContent()) && (this instanceof Tree) == (other instanceof Tree);
    }
}
