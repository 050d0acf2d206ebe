package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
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
import dev.fileswarm.agent.service.review.Finding;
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

/** The routes that start a sync, and that show and settle the conflicts of a folder. */
@NullMarked
record SyncRoutes(AgentService agent, PathGuard guard) {
    /** A folder to sync with {@code [OWNER/]NAME[:TAG]}. See {@link SyncRequest}. */
    record Sync(
            String path,
            String name,
            List<String> writers,
            List<String> readers,
            boolean keepBoth,
            @Nullable List<String> accepted) {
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
     */
    record Conflict(
            String path,
            ArtifactId artifact,
            String copy,
            @Nullable ConflictSide keep) {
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

    /** @param user the machine whose side the copy is */
    record Sides(String user, Side original, Side copy) {}

    /** @param preview null unless the path is a file */
    record Side(
            String path,
            @Nullable Instant modified,
            @Nullable FilePreview preview) {}

    void addTo(PageApi api) {
        api.stream(
                "syncs/preview",
                Sync.class,
                (sync, events, _) -> agent.trees().previewSync(requestFor(sync), events::accept));
        api.stream("syncs", Sync.class, (sync, events, _) -> start(requestFor(sync), events::accept));
        api.action("syncs/deletions", Answer.class, this::answer);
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
                Objects.requireNonNullElse(sync.accepted(), List.of()));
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
                        new SyncRequest(
                                sync.path(),
                                target,
                                List.of(),
                                List.of(),
                                false,
                                List.of(Finding.Kind.DELETION.word())),
                        _ -> {});
    }

    private Sides sidesOf(Conflict conflict) throws AgentException, IOException, InterruptedException {
        Path root =
                Path.of(guard.workingCopy(conflict.path(), conflict.artifact()).path());
        ConflictNames.Origin origin = ConflictNames.originOf(TreePaths.name(conflict.copy()))
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(
                        TreePaths.quote(conflict.copy()) + " is no conflict copy", ""));
        String original = TreePaths.child(TreePaths.parent(conflict.copy()), origin.original());
        return new Sides(origin.user(), sideAt(root, original), sideAt(root, conflict.copy()));
    }

    private static Side sideAt(Path root, String path) throws AgentException, IOException, InterruptedException {
        Path file = PathGuard.inside(root, path);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) return new Side(path, null, null);
        FilePreview preview = FilePreview.of(path, Files.size(file), out -> {
            try (InputStream in = Files.newInputStream(file)) {
                out.write(in.readNBytes(FilePreview.MAX_MEDIA_BYTES));
            }
        });
        return new Side(path, Files.getLastModifiedTime(file).toInstant(), preview);
    }

    private void settle(Conflict conflict) throws AgentException, IOException, InterruptedException {
        FolderStatus folder = guard.workingCopy(conflict.path(), conflict.artifact());
        PathGuard.inside(Path.of(folder.path()), conflict.copy());
        agent.history()
                .settleConflict(
                        folder, conflict.copy(), Objects.requireNonNullElse(conflict.keep(), ConflictSide.BOTH));
    }
}
