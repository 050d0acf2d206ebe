package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.SyncInvitation;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.history.ConflictSide;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes that start and control a sync, and that show and settle the conflicts of a folder. */
@NullMarked
record SyncRoutes(AgentService agent, PathGuard guard) {
    /** A folder to sync with {@code [OWNER/]NAME[:TAG]}. See {@link SyncRequest}. */
    record Sync(
            String path,
            String name,
            List<String> writers,
            List<String> readers,
            boolean keepBoth,
            @Nullable List<String> accepted,
            @Nullable PathSelection selection,
            @Nullable Boolean gitignore,
            @Nullable Boolean shareHistory) {
        Sync {
            Objects.requireNonNull(path);
            Objects.requireNonNull(name);
            writers = List.copyOf(writers);
            readers = List.copyOf(readers);
        }
    }

    /**
     * A conflict copy in a working copy.
     *
     * @param keep null to only look at it
     * @param seen the stamps of the two sides that the user has compared
     */
    record Conflict(
            String path,
            ArtifactId artifact,
            String copy,
            @Nullable ConflictSide keep,
            @Nullable List<String> seen) {
        Conflict {
            Objects.requireNonNull(path);
            Objects.requireNonNull(artifact);
            Objects.requireNonNull(copy);
        }
    }

    /** The answer to the deletions that a sync holds. */
    record Answer(String path, ArtifactId artifact, boolean confirms) {
        Answer {
            Objects.requireNonNull(path);
            Objects.requireNonNull(artifact);
        }
    }

    /**
     * Both sides of a conflict.
     *
     * @param user the machine whose side the copy is
     * @param author the one that has last changed the original; null if that is unknown
     */
    record Sides(String user, @Nullable String author, Side original, Side copy) {}

    /**
     * One side of a conflict.
     *
     * @param preview null unless the path is a file
     * @param stamp changes when the file is saved
     */
    record Side(
            String path,
            @Nullable Instant modified,
            @Nullable FilePreview preview,
            String stamp) {}

    record Pause(String path, boolean isPaused) {
        Pause {
            Objects.requireNonNull(path);
        }
    }

    /** A synced folder, and the name of a member or the fingerprint of the owner's key. */
    record Named(String path, String name) {
        Named {
            Objects.requireNonNull(path);
            Objects.requireNonNull(name);
        }
    }

    void addTo(PageApi api) {
        api.stream(
                "syncs/preview",
                Sync.class,
                (sync, events, _) -> agent.trees().previewSync(requestFor(sync), events::accept));
        api.stream("syncs", Sync.class, (sync, events, _) -> start(requestFor(sync), events::accept));
        api.action("syncs/deletions", Answer.class, this::answer);
        api.call("syncs/members", String.class, path -> agent.syncs().members(path));
        api.action(
                "syncs/members/remove",
                Named.class,
                member -> agent.syncs().remove(member.path(), List.of(member.name())));
        api.call("syncs/pause", Pause.class, pause -> agent.syncs().setPaused(pause.path(), pause.isPaused()));
        api.action("syncs/key", Named.class, key -> agent.syncs().acceptOwnerKey(key.path(), key.name()));
        api.stream("syncs/tree", SelectionTree.Query.class, (query, _, _) -> SelectionTree.of(agent, query));
        api.call("conflicts", Conflict.class, this::sidesOf);
        api.action("conflicts/settle", Conflict.class, this::settle);
    }

    private SyncRequest requestFor(Sync sync) throws AgentException, IOException {
        Path path = FolderListing.absolute(sync.path()).normalize();
        guard.requireWritable(path);
        PushTarget target =
                UserInput.parse(() -> PushTarget.parse(sync.name()), ErrorCode.BAD_REFERENCE, "give another name");
        return new SyncRequest(
                path.toString(),
                target,
                sync.writers(),
                sync.readers(),
                sync.keepBoth(),
                Objects.requireNonNullElse(sync.accepted(), List.of()),
                sync.selection(),
                sync.gitignore(),
                Boolean.TRUE.equals(sync.shareHistory()));
    }

    private WatchStatus start(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        WatchStatus status = agent.trees().sync(request, listener);
        SyncInvitation.to(status).announce(agent, request).forEach(text -> listener.on(new AgentEvent.Warning(text)));
        return status;
    }

    private void answer(Answer answer) throws AgentException, IOException, InterruptedException {
        WatchStatus sync = agent.trees().watches().stream()
                .filter(watch -> watch.sync() != null
                        && watch.path().equals(answer.path())
                        && watch.artifact().equals(answer.artifact()))
                .findFirst()
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(answer.path() + " is no longer synced", ""));
        if (!answer.confirms()) {
            agent.trees().takeBackDeletions(sync.path(), "");
            return;
        }
        PushTarget target = PushTarget.parse(sync.artifact() + ":" + sync.tag());
        agent.trees()
                .sync(
                        new SyncRequest(sync.path(), target, List.of(), List.of(), /* keepsBoth= */ false)
                                .allowing(List.of(Finding.Kind.DELETION.word())),
                        _ -> {});
    }

    private Sides sidesOf(Conflict conflict) throws AgentException, IOException, InterruptedException {
        Path root =
                Path.of(guard.workingCopy(conflict.path(), conflict.artifact()).path());
        String original = originalOf(conflict);
        return new Sides(
                originOf(conflict).user(),
                authorOf(conflict.artifact(), original),
                sideAt(root, original),
                sideAt(root, conflict.copy()));
    }

    private static ConflictNames.Origin originOf(Conflict conflict) throws AgentException {
        return ConflictNames.originOf(TreePaths.name(conflict.copy()))
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(
                        TreePaths.quote(conflict.copy()) + " is no conflict copy", ""));
    }

    private static String originalOf(Conflict conflict) throws AgentException {
        return TreePaths.child(
                TreePaths.parent(conflict.copy()), originOf(conflict).original());
    }

    private @Nullable String authorOf(ArtifactId artifact, String path) throws IOException {
        try {
            return agent.history().revisions(artifact.latest(), path).stream()
                    .filter(revision -> revision.version() != null && revision.change() != PathRevision.Change.MOVED)
                    .findFirst()
                    .filter(revision ->
                            revision.skippedFrom() == null && revision.change() != PathRevision.Change.PRESENT)
                    .map(revision -> Objects.requireNonNull(revision.version()).pushedBy())
                    .orElse(null);
        } catch (AgentException unknown) {
            return null;
        }
    }

    private static String stampOf(Path file) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                ? FileIdentity.of(file).toString()
                : "";
    }

    private static Side sideAt(Path root, String path) throws AgentException, IOException, InterruptedException {
        Path file = PathGuard.inside(root, path);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) return new Side(path, null, null, "");
        String stamp = stampOf(file);
        FilePreview preview = FilePreview.of(path, Files.size(file), out -> {
            try (InputStream in = Files.newInputStream(file)) {
                out.write(in.readNBytes(FilePreview.MAX_MEDIA_BYTES));
            }
        });
        return new Side(path, Files.getLastModifiedTime(file).toInstant(), preview, stamp);
    }

    private void settle(Conflict conflict) throws AgentException, IOException, InterruptedException {
        FolderStatus folder = guard.workingCopy(conflict.path(), conflict.artifact());
        Path root = Path.of(folder.path());
        Path copy = PathGuard.inside(root, conflict.copy());
        ConflictSide kept = Objects.requireNonNullElse(conflict.keep(), ConflictSide.BOTH);
        if (kept != ConflictSide.BOTH
                && conflict.seen() != null
                && Files.exists(copy, LinkOption.NOFOLLOW_LINKS)
                && !conflict.seen()
                        .equals(List.of(stampOf(PathGuard.inside(root, originalOf(conflict))), stampOf(copy))))
            throw ErrorCode.FILE_CHANGED.exception("one side has changed since it was shown", "compare them again");
        agent.history().settleConflict(folder, conflict.copy(), kept);
    }
}
