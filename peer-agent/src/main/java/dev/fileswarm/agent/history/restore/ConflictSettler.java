package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.history.ConflictSide;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Settles a conflict in a working copy as its user has chosen. A side is removed only after history has kept it. Thread-safe. */
record ConflictSettler(HistoryRecorder recorder) {
    /** Takes the path of the conflict copy within the folder. */
    void settle(FolderStatus folder, String copyPath, ConflictSide kept)
            throws AgentException, IOException, InterruptedException {
        Path root = Path.of(folder.path());
        Path copy = PathNames.current().locate(root, copyPath);
        ConflictNames.Origin origin = ConflictNames.originOf(String.valueOf(copy.getFileName()))
                .filter(_ -> Files.exists(copy, LinkOption.NOFOLLOW_LINKS))
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(
                        TreePaths.quote(copyPath) + " is no conflict copy in " + root,
                        "it may have been settled on another machine"));
        Path original = copy.resolveSibling(origin.original());
        try (KeyedLock.Held _ = new LocalFolder(recorder.trees(), root, folder.artifact()).lock()) {
            switch (kept) {
                case BOTH -> Disk.current().renameToFreeName(copy, origin.settledName(copy));
                case ORIGINAL -> discard(folder, copy);
                case COPY -> {
                    discard(folder, original);
                    Disk.current().renameToFreeName(copy, original);
                }
            }
        }
    }

    private void discard(FolderStatus folder, Path file) throws AgentException, IOException, InterruptedException {
        String path = PathNames.current().treePath(Path.of(folder.path()), file);
        TreeEntry any = new TreeEntry.Folder(TreePaths.name(path));
        DiskEntry found = new FolderComparer(
                        _ -> file, FolderComparer.Identities.NONE, FolderComparer.Hasher.reporting(HashProgress.NONE))
                .peek(new EntryPair(any, any));
        if (!found.exists()) return;
        ContentId content =
                found.isFile() && recorder.store().isOn() ? found.content().orElse(null) : null;
        FileUsage usage = FileUsage.current();
        usage.expect(Stream.of(file));
        boolean isIdle = ExtraFiles.isIdle(found, usage);
        if (isIdle && (content == null || !keep(folder, path, found, content)))
            throw ErrorCode.FILE_REFUSED.exception(
                    "history cannot keep " + TreePaths.quote(path) + ", so it has not been removed",
                    "keep both, or delete it yourself");
        if (!isIdle || !ExtraFiles.deleteIfIdle(found, usage))
            throw ErrorCode.FILE_EXISTS.exception(
                    "a program may be writing " + TreePaths.quote(path), "close it, and choose again");
    }

    private boolean keep(FolderStatus folder, String path, DiskEntry found, ContentId content)
            throws IOException, InterruptedException {
        String inArtifact = TreePaths.child(folder.parts().getLast().path(), path);
        Modes.Builder modes = new Modes.Builder();
        modes.add(inArtifact, found.status());
        Intake intake = new Intake(
                recorder.store(),
                new Intake.Origin(
                        folder.artifact(),
                        folder.parts().getLast().version(),
                        folder.isPrivate(),
                        modes.build(/* isTypical= */ false),
                        Path.of(folder.path())));
        intake.addLeaving(
                new TreeEntry.File(inArtifact, found.status().isExecutable(), content, 0, 0),
                KeptFile.Reason.DISCARDED,
                found.path(),
                found.status().identity(),
                /* isIdle= */ true);
        return intake.finish().refused().isEmpty();
    }
}
