package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes of the Browse view: offered files, artifacts, and the versions, trees, files and changes of an artifact. */
@NullMarked
record BrowseRoutes(AgentService agent, AgentMonitor monitor, CopyCounts copies) {
    /** How long to wait for a peer that has a tree's index, or a file to preview. */
    private static final FetchOptions BRIEF_WAIT = FetchOptions.givingUpAfter(8);

    private static final int MAX_SEARCH_RESULTS = 1_000;

    /** An offer, without the owner's address. */
    record OfferedFile(
            String name,
            String owner,
            String content,
            long size,
            boolean agentless,
            @Nullable Instant offeredAt) {
        static List<OfferedFile> of(List<FileRow> rows) {
            return rows.stream()
                    .map(row -> new OfferedFile(
                            row.name(), row.owner(), row.content(), row.size(), row.agentless(), row.offeredAt()))
                    .toList();
        }
    }

    /** The agent's table of files. If it is truncated, only a search reaches the other files. */
    record FileList(List<OfferedFile> files, boolean isTruncated) {}

    record Contents(List<String> ids) {
        Contents {
            ids = List.copyOf(ids);
        }
    }

    /** @param current the number of the version that a download of {@code latest} gets; null for none */
    record Artifact(
            List<ArtifactVersion> versions,
            List<ArtifactTag> tags,
            @Nullable Long current) {}

    record Readers(boolean isPrivate, List<String> names) {}

    /** A folder of a version; the empty path is its root. */
    record TreeQuery(String reference, String folder) {
        TreeQuery {
            Objects.requireNonNull(reference);
            Objects.requireNonNull(folder);
        }
    }

    record FileQuery(String reference, String path) {
        FileQuery {
            Objects.requireNonNull(reference);
            Objects.requireNonNull(path);
        }
    }

    record ChangesQuery(String from, String to) {
        ChangesQuery {
            Objects.requireNonNull(from);
            Objects.requireNonNull(to);
        }
    }

    void addTo(PageApi api) {
        api.query(
                "files",
                () -> new FileList(OfferedFile.of(agent.people().table().rows()), monitor.isTableTruncated()));
        api.call("search", String.class, words -> OfferedFile.of(agent.lookups().search(words, MAX_SEARCH_RESULTS)));
        api.call("paths", String.class, words -> agent.lookups().searchPaths(words, MAX_SEARCH_RESULTS));
        api.call("copies", Contents.class, contents -> copies.of(parse(contents.ids())));

        api.query("artifacts", monitor::artifacts);
        api.call("artifact", String.class, this::artifact);
        api.call("readers", String.class, this::readers);
        api.stream("tree", TreeQuery.class, (query, _, _) -> tree(query));
        api.stream("preview", FileQuery.class, (query, _, _) -> preview(query));
        api.stream("changes", ChangesQuery.class, (query, _, _) -> changes(query));
    }

    private static List<ContentId> parse(List<String> ids) throws AgentException {
        return UserInput.parse(() -> ids.stream().map(ContentId::parse).toList(), ErrorCode.BAD_CONTENT_ID, "");
    }

    private Readers readers(String name) throws AgentException, IOException {
        return agent.readers()
                .findNames(UserInput.reference(name))
                .map(names -> new Readers(true, names))
                .orElseGet(() -> new Readers(false, List.of()));
    }

    private Artifact artifact(String name) throws AgentException, IOException, InterruptedException {
        Reference artifact = UserInput.reference(name);
        return new Artifact(
                agent.trees().versions(artifact, Integer.MAX_VALUE),
                agent.trees().tags(artifact),
                currentOf(artifact));
    }

    private @Nullable Long currentOf(Reference artifact) throws IOException, InterruptedException {
        try {
            return agent.trees().resolve(artifact).version().number();
        } catch (AgentException e) {
            return null; // the page still lists the versions
        }
    }

    private List<TreeListing.Child> tree(TreeQuery query) throws AgentException, IOException, InterruptedException {
        try (TreeIndex index = openIndex(resolve(query.reference()))) {
            return TreeListing.children(() -> index.descendants(query.folder()).iterator(), query.folder());
        }
    }

    private List<TreeListing.Change> changes(ChangesQuery query)
            throws AgentException, IOException, InterruptedException {
        try (TreeIndex before = openIndex(resolve(query.from()));
                TreeIndex after = openIndex(resolve(query.to()))) {
            return TreeListing.changes(TreeDiff.between(before, after));
        }
    }

    private FilePreview preview(FileQuery query) throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = resolve(query.reference());
        try (TreeIndex index = openIndex(version)) {
            if (!(index.find(query.path()).orElse(null) instanceof TreeEntry.File file))
                throw ErrorCode.FILE_NOT_FOUND.exception(
                        version.reference() + " has no file " + TreePaths.quote(query.path()), "open another version");
            FetchRequest request = FetchRequest.toStream(version, file.path(), BRIEF_WAIT);
            return FilePreview.of(file.path(), file.sizeBytes(), out -> agent.stream(request, out, _ -> {}));
        }
    }

    /** History answers for a tracker that is away, or that has forgotten the version. */
    private ArtifactVersion resolve(String text) throws AgentException, IOException, InterruptedException {
        Reference reference = UserInput.reference(text);
        try {
            return agent.trees().resolve(reference).version();
        } catch (AgentException | StoreException | UncheckedIOException e) {
            try {
                return agent.history().resolve(reference);
            } catch (AgentException notHeld) {
                e.addSuppressed(notHeld);
                throw e;
            }
        }
    }

    private TreeIndex openIndex(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        return TreeIndex.open(Path.of(agent.trees().index(version, BRIEF_WAIT, _ -> {})));
    }
}
