package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.event.Transports;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes that start, explain and control downloads. A download is named by the path of its target. */
@NullMarked
record TransferRoutes(AgentService agent, AgentMonitor monitor, PathGuard guard) {
    /** An offered file, under the name that its owner chose. */
    record WantedFile(String content, String name, String folder, boolean force) {
        WantedFile {
            Objects.requireNonNull(content);
            Objects.requireNonNull(name);
            Objects.requireNonNull(folder);
        }
    }

    /**
     * A version of an artifact: the files and folders at these paths, or all of it if there are none.
     *
     * @param tag the tag under which the page showed that version; null for none
     * @param root the file or folder that is saved under its own name; null or empty for the artifact
     * @param saveAs null for the root's own name
     */
    record WantedTree(
            String reference,
            @Nullable String tag,
            @Nullable String root,
            @Nullable String saveAs,
            List<String> paths,
            String folder,
            boolean force) {
        WantedTree {
            Objects.requireNonNull(reference);
            if (tag != null) tag = new Reference.Tag(tag).name();
            paths = List.copyOf(paths);
            Objects.requireNonNull(folder);
        }
    }

    record Place(String folder, String name) {
        Place {
            Objects.requireNonNull(folder);
            Objects.requireNonNull(name);
        }
    }

    /** Downloads to act on. An empty list, which the service takes for all, is refused. */
    record Targets(List<String> paths, boolean delete) {
        Targets {
            paths = List.copyOf(paths);
            if (paths.isEmpty()) throw new IllegalArgumentException("no download is named");
        }
    }

    /** A peer's part in a download; without transports once it is no longer linked. */
    record Source(
            String peer,
            long bytes,
            long bytesPerSecond,
            @Nullable Transports transports) {}

    /**
     * What the page shows of one download.
     *
     * @param reusedBytes the bytes that were on this machine and did not have to be fetched
     * @param isTargetTaken whether a file of that name is in the way
     */
    record Details(
            PieceMap pieces, List<Source> sources, long reusedBytes, List<Bound> bounds, boolean isTargetTaken) {}

    void addTo(PageApi api) {
        DownloadsService downloads = agent.downloads();
        api.call("downloads", WantedFile.class, this::beginFile);
        api.call("downloads/tree", WantedTree.class, wanted -> begin(requestFor(wanted)));
        api.stream("downloads/tree/can-keep-both", WantedTree.class, (wanted, _, _) -> canKeepBoth(requestFor(wanted)));
        api.call("downloads/tree/keep-both", WantedTree.class, wanted -> begin(keepingBoth(requestFor(wanted))));
        api.stream("downloads/can-keep-both", String.class, (path, _, _) -> canKeepBoth(listed(path)));
        api.call("downloads/keep-both", String.class, path -> begin(keepingBoth(listed(path))));
        api.call("downloads/free-name", Place.class, this::freeName);
        api.call("downloads/details", String.class, this::details);
        api.call("downloads/pause", Targets.class, targets -> downloads.pause(targets.paths()));
        api.call("downloads/resume", Targets.class, targets -> downloads.resume(targets.paths()));
        api.call("downloads/cancel", Targets.class, targets -> downloads.cancel(targets.paths(), targets.delete()));
    }

    private DownloadStatus beginFile(WantedFile wanted) throws AgentException, IOException {
        return begin(new FetchRequest.File(
                wanted.content(),
                target(wanted.name(), wanted.folder(), wanted.force()),
                FetchOptions.DEFAULT,
                FetchRequest.Offered.among(agent.people().table().rows(), wanted.content(), wanted.name())));
    }

    private FetchRequest requestFor(WantedTree wanted) throws AgentException, IOException, InterruptedException {
        Reference chosen = UserInput.reference(wanted.reference());
        ArtifactVersion version = agent.trees().resolve(chosen).version();
        if (wanted.tag() != null) chosen = chosen.withSelector(new Reference.Tag(wanted.tag()));
        List<String> include =
                wanted.paths().stream().map(PathSelection::patternOf).toList();
        String root = Objects.requireNonNullElse(wanted.root(), "");
        String ownName = new PathReference(chosen, root).name();
        return new FetchRequest.Tree(
                version.body().toString(),
                TreeRequest.of(version, include, List.of(), /* outsideLinks= */ false)
                        .at(root)
                        .chosenBy(chosen, /* released= */ false),
                target(Objects.requireNonNullElse(wanted.saveAs(), ownName), wanted.folder(), wanted.force()),
                FetchOptions.DEFAULT);
    }

    private FetchRequest listed(String path) throws AgentException {
        return monitor.downloadTo(FolderListing.absolute(path))
                .filter(request -> request.subscribedVersion().isEmpty())
                .orElseThrow(() -> ErrorCode.DOWNLOAD_NOT_FOUND.exception("no download to " + path, ""));
    }

    private FetchRequest keepingBoth(FetchRequest request) throws AgentException, IOException {
        return request.with(request.destination().keepingBoth(agent.status().name()), request.options());
    }

    /** Whether a download has conflicts, and gets past them if the user's files are renamed. */
    private boolean canKeepBoth(FetchRequest request) throws AgentException, IOException, InterruptedException {
        guard.requireWritable(request.target());
        try {
            return keepingBoth(request) instanceof FetchRequest.Tree tree
                    && agent.trees().previewUpdate(tree, _ -> {}).conflicts().count() > 0;
        } catch (AgentException | StoreException e) {
            return false; // something else is in the way, which the download's own error names
        }
    }

    /** Returns the wanted name, or a similar one if a file or another download has it. */
    private String freeName(Place wanted) throws AgentException, IOException {
        FetchTarget target = target(wanted.name(), wanted.folder(), /* force= */ false);
        Predicate<String> isTaken = name -> {
            Path path = Path.of(target.folder(), name);
            return Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                    || monitor.downloadTo(path).isPresent();
        };
        return isTaken.test(target.name()) ? ConflictNames.forNewcomer(target.name(), isTaken) : wanted.name();
    }

    private FetchTarget target(String name, String folder, boolean force) throws AgentException, IOException {
        return FetchTarget.ofForeignName(guard.folder(folder), name, force);
    }

    private DownloadStatus begin(FetchRequest request) throws AgentException, IOException {
        guard.requireWritable(request.target());
        return agent.downloads().begin(request);
    }

    private Details details(String path) throws AgentException, IOException, InterruptedException {
        List<Bound> bounds = agent.downloads().why(List.of(path)).getFirst().bounds();
        DownloadStatus download = agent.downloads().list().stream()
                .filter(status ->
                        path.equals(Path.of(status.folder(), status.name()).toString()))
                .findFirst()
                .orElseThrow(() -> ErrorCode.DOWNLOAD_NOT_FOUND.exception("no download to " + path, ""));
        ContentId content = ContentId.parse(download.content());
        FetchReport report = download.report();
        boolean isFile = !monitor.treeDownloads().containsKey(path);
        boolean isWhole = isFile && download.state().equals(DownloadStatus.FINISHED);
        List<Source> sources = (report == null ? download.peers() : report.peers())
                .stream().map(peer -> source(peer, content)).toList();
        return new Details(
                PieceMap.of(isWhole ? ChunkSet.all(content.layout().chunkCount()) : monitor.heldChunks(content)),
                sources,
                reusedBytes(download),
                bounds,
                isFile && download.state().equals(DownloadStatus.FAILED) && Files.isRegularFile(Path.of(path)));
    }

    private Source source(PeerShare share, ContentId content) {
        return new Source(
                share.peer(),
                share.bytes(),
                share.bytesPerSecond(),
                monitor.transports(share.peer(), content).orElse(null));
    }

    /** Until the report exists, this is what no peer has sent, which includes the data of an earlier run. */
    private static long reusedBytes(DownloadStatus download) {
        if (download.report() != null) return download.report().reusedBytes();
        if (download.peers().isEmpty()) return 0;
        long fetched = download.peers().stream().mapToLong(PeerShare::bytes).sum();
        return Math.max(0, download.bytes() - fetched);
    }
}
