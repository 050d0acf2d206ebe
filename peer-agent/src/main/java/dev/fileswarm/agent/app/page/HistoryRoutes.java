package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.history.HeldVersion;
import dev.fileswarm.agent.service.history.PastState;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.history.RestorePreview;
import dev.fileswarm.agent.service.history.TextPatch;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes that show and restore what history has. None of them needs the tracker or a peer. */
@NullMarked
record HistoryRoutes(AgentService agent, PathGuard guard) {
    private static final long MAX_COMPARED_BYTES = 16 << 20;

    /** What this machine has of an artifact. */
    record Held(List<HeldVersion> versions, List<FolderStatus> copies) {}

    /** A path in an artifact. */
    record ArtifactFile(ArtifactId artifact, String path) {
        ArtifactFile {
            Objects.requireNonNull(artifact);
            Objects.requireNonNull(path);
        }
    }

    /** One of a file's revisions. The version is null if history has only the file. */
    record RevisionId(String content, @Nullable Long version) {
        RevisionId {
            Objects.requireNonNull(content);
        }

        boolean matches(PathRevision revision) {
            ArtifactVersion first = revision.version();
            return content.equals(revision.content())
                    && (version == null || (first != null && first.number() == version));
        }
    }

    /** A revision to show, and the one to compare it with; null for none. */
    record RevisionQuery(
            ArtifactFile file,
            RevisionId revision,
            @Nullable RevisionId base) {
        RevisionQuery {
            Objects.requireNonNull(file);
            Objects.requireNonNull(revision);
        }
    }

    /** The hunks are those of a unified diff, or null unless both revisions are readable text. */
    record ShownRevision(FilePreview preview, @Nullable String hunks) {}

    /** A revision, and the working copy that gets it. */
    record Restore(ArtifactFile file, RevisionId revision, String folder) {
        Restore {
            Objects.requireNonNull(file);
            Objects.requireNonNull(revision);
            Objects.requireNonNull(folder);
        }
    }

    /** A working copy. */
    record Copy(ArtifactId artifact, String folder) {
        Copy {
            Objects.requireNonNull(artifact);
            Objects.requireNonNull(folder);
        }
    }

    record RestoreDeleted(Copy copy, List<String> paths) {
        RestoreDeleted {
            Objects.requireNonNull(copy);
            paths = List.copyOf(paths);
            if (paths.isEmpty()) throw new IllegalArgumentException("no file is named");
        }
    }

    /** A file or folder of a working copy at a time. The root is the empty path. */
    record Past(Copy copy, String path, Instant time) {
        Past {
            Objects.requireNonNull(copy);
            Objects.requireNonNull(path);
            Objects.requireNonNull(time);
        }
    }

    record PastPreview(PastState state, RestorePreview files) {}

    /** @param version the one that the preview has named */
    record RestorePast(Past past, long version, boolean removesExtras) {
        RestorePast {
            Objects.requireNonNull(past);
        }
    }

    void addTo(PageApi api) {
        api.stream("history/past", Past.class, (past, events, _) -> previewPast(past, events::accept));
        api.stream(
                "history/past/restore",
                RestorePast.class,
                (restore, events, _) -> restorePast(restore, events::accept));
        api.call("history", ArtifactId.class, this::held);
        api.call("history/revisions", ArtifactFile.class, this::revisions);
        api.stream("history/revision", RevisionQuery.class, (query, _, _) -> show(query));
        api.stream("history/present", Restore.class, (restore, _, _) -> isPresent(restore));
        api.stream("history/restore", Restore.class, (restore, events, _) -> restore(restore, events::accept));
        api.call(
                "history/deleted",
                Copy.class,
                copy -> agent.history().deletedFiles(guard.workingCopy(copy.folder(), copy.artifact())));
        api.stream(
                "history/deleted/restore",
                RestoreDeleted.class,
                (restore, events, _) -> restoreDeleted(restore, events::accept));
    }

    private Held held(ArtifactId artifact) throws AgentException, IOException {
        return new Held(
                agent.history().versions(artifact.latest()),
                agent.trees().folders().stream()
                        .filter(copy -> copy.artifact().equals(artifact))
                        .toList());
    }

    private List<PathRevision> revisions(ArtifactFile file) throws AgentException, IOException {
        try {
            return agent.history().revisions(file.artifact().latest(), file.path());
        } catch (AgentException e) {
            if (e.is(ErrorCode.NOT_IN_HISTORY)) return List.of();
            throw e;
        }
    }

    private ShownRevision show(RevisionQuery query) throws AgentException, IOException, InterruptedException {
        List<PathRevision> revisions = revisions(query.file());
        FilePreview preview = preview(find(revisions, query.revision()));
        if (query.base() == null || preview.kind() != FilePreview.Kind.TEXT) return new ShownRevision(preview, null);
        try {
            FilePreview base = preview(find(revisions, query.base()));
            return new ShownRevision(
                    preview,
                    base.kind() == FilePreview.Kind.TEXT ? TextPatch.hunks(base.data(), preview.data()) : null);
        } catch (AgentException | StoreException e) {
            return new ShownRevision(preview, null); // a damaged base reports its error when it is opened itself
        }
    }

    private FilePreview preview(PathRevision revision) throws AgentException, IOException, InterruptedException {
        return FilePreview.of(revision.path(), revision.size(), out -> agent.history().stream(toStream(revision), out));
    }

    private FetchReport restore(Restore restore, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        FolderStatus copy = guard.workingCopy(restore.folder(), restore.file().artifact());
        PathRevision revision = find(revisions(restore.file()), restore.revision());
        Path target = placeOf(pathOf(revision, restore.file()), copy);
        Path parent = Files.createDirectories(Objects.requireNonNull(target.getParent()));
        FetchTarget destination = new FetchTarget(parent, String.valueOf(target.getFileName()), /* force= */ true);
        return agent.history().restore(toStream(revision).with(destination, FetchOptions.DEFAULT), listener);
    }

    /** Whether a restore would change nothing. A large file is taken to differ, since comparing it takes as long as restoring it. */
    private boolean isPresent(Restore restore) throws AgentException, IOException, InterruptedException {
        PathRevision revision = find(revisions(restore.file()), restore.revision());
        Path file = placeOf(
                pathOf(revision, restore.file()),
                guard.workingCopy(restore.folder(), restore.file().artifact()));
        if (revision.size() > MAX_COMPARED_BYTES
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || Files.size(file) != revision.size()) return false;
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        agent.history().stream(toStream(revision), kept);
        return Arrays.equals(kept.toByteArray(), Files.readAllBytes(file));
    }

    private FetchReport restoreDeleted(RestoreDeleted restore, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        FolderStatus copy =
                guard.workingCopy(restore.copy().folder(), restore.copy().artifact());
        for (String path : restore.paths()) PathGuard.inside(Path.of(copy.path()), path);
        return agent.history().restoreDeleted(copy, restore.paths(), /* takesRest= */ false, listener);
    }

    /** A file that has moved since is restored at its present path. */
    private static String pathOf(PathRevision revision, ArtifactFile asked) {
        return TreePaths.isBelow(revision.path(), asked.path()) ? revision.path() : asked.path();
    }

    private PastPreview previewPast(Past past, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        PastState state = agent.history().findAt(past.copy().artifact().latest(), past.path(), past.time());
        return new PastPreview(state, agent.history().preview(requestFor(past, state), listener));
    }

    /** Fails if the time names another version by now than the one that the user has seen. */
    private FetchReport restorePast(RestorePast restore, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        Past past = restore.past();
        PastState state = agent.history().findAt(past.copy().artifact().latest(), past.path(), past.time());
        if (state.version().number() != restore.version())
            throw ErrorCode.NOT_CURRENT.exception(
                    "that time now means v" + state.version().number(), "look at the preview again");
        FetchRequest request = requestFor(past, state);
        Files.createDirectories(request.folderPath());
        return agent.history()
                .restore(
                        restore.removesExtras()
                                ? request.with(request.destination().deleting(), request.options())
                                : request,
                        listener);
    }

    private FetchRequest.Tree requestFor(Past past, PastState state) throws AgentException, IOException {
        Path target = placeOf(
                past.path(), guard.workingCopy(past.copy().folder(), past.copy().artifact()));
        TreeRequest tree = TreeRequest.of(state.version(), List.of(), List.of(), /* outsideLinks= */ false)
                .at(state.path());
        FetchTarget destination = new FetchTarget(
                Objects.requireNonNull(target.getParent()), String.valueOf(target.getFileName()), /* force= */ true);
        return new FetchRequest.Tree(state.version().body().toString(), tree, destination, FetchOptions.DEFAULT);
    }

    /** Returns where a working copy has a file of its artifact. The copy may be a subfolder, or that file alone. */
    private static Path placeOf(String path, FolderStatus copy) throws AgentException, IOException {
        String root = copy.parts().getFirst().path();
        Path folder = Path.of(copy.path());
        if (!TreePaths.isWithin(path, root))
            throw ErrorCode.FILE_NOT_FOUND.exception(
                    folder + " has only " + TreePaths.quote(root), "choose another copy");
        if (path.equals(root) || Files.isRegularFile(folder)) return folder;
        return PathGuard.inside(folder, root.isEmpty() ? path : path.substring(root.length() + 1));
    }

    private static PathRevision find(List<PathRevision> revisions, RevisionId id) throws AgentException {
        return revisions.stream()
                .filter(id::matches)
                .findFirst()
                .orElseThrow(() -> ErrorCode.NOT_IN_HISTORY.exception(
                        "this machine's history no longer has that state of the file", "choose another one"));
    }

    private static FetchRequest toStream(PathRevision revision) {
        if (revision.version() != null)
            return FetchRequest.toStream(revision.version(), revision.path(), FetchOptions.DEFAULT);
        ContentId content = ContentId.parse(Objects.requireNonNull(revision.content()));
        return FetchRequest.whole(content, Path.of("/"), TreePaths.name(revision.path()));
    }
}
