package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The checks that hold a watch without reading its folder: of the disk, and of the tag. */
record WatchGuard(WatchParts parts, WatchRecord watch) {

    void requireFolder() throws AgentException {
        Advice toEnd = Advice.of("it goes on when that is back; to end it: ")
                .command("withdraw " + ShellWord.of(watch.settings().artifact()));
        for (String mount : watch.last().mounts()) {
            if (!hasOwnDevice(Path.of(mount)) && !MountTable.current().has(Path.of(mount)))
                throw ErrorCode.FILE_NOT_FOUND.exception("nothing is mounted at " + mount, toEnd);
        }
        WatchRecord.Settings settings = watch.settings();
        if (!settings.destination().equals(settings.path()))
            throw ErrorCode.NOT_CURRENT.exception(
                    settings.link() + " now leads to " + settings.destination(),
                    Advice.of("to push and watch that: ").command(settings.command()));
        if (!isInPlace(watch.settings().folder()))
            throw ErrorCode.FILE_NOT_FOUND.exception(
                    "the path is missing, or has become a link",
                    watch.sync() == null
                            ? toEnd
                            : Advice.of("if you have moved or deleted it: ")
                                    .command("sync NEW-PATH " + ShellWord.of(settings.target()))
                                    .and("; ")
                                    .and(toEnd));
    }

    /** This also wakes an automounter, and accepts the Btrfs subvolumes that an old record lists as mounts. */
    private static boolean hasOwnDevice(Path mount) {
        try {
            return FileStatus.of(mount).device()
                    != FileStatus.of(mount.resolveSibling(".")).device();
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isInPlace(Path folder) {
        try {
            return RealPaths.of(folder).equals(folder);
        } catch (IOException e) {
            return false;
        }
    }

    /** The tag may have the watch's own version, whose answer was lost. */
    void recoverLostPush() {
        parts.recovery().run(Instant.now());
    }

    /** Fails if a push would undo a rollback, another writer's version, or a removal. Call {@link #recoverLostPush} first. */
    void requireTag(PushSupervisor.CurrentVersion tag, long skipped)
            throws AgentException, IOException, InterruptedException {
        SignedVersion current = currentVersion(tag);
        if (current == null)
            throw ErrorCode.NOT_CURRENT.exception(
                    watch.settings().target() + " no longer exists",
                    Advice.of("to publish it again: ").command(watch.settings().command()));
        requireKnown(ArtifactVersion.of(current), skipped);
    }

    private @Nullable SignedVersion currentVersion(PushSupervisor.CurrentVersion tag)
            throws AgentException, IOException, InterruptedException {
        try {
            return tag.current();
        } catch (AgentException e) {
            throw e.reworded("asking the tracker has failed (" + e.getMessage() + ")", Advice.of("it is tried again"));
        }
    }

    /** @param skipped a version that a sync goes past; 0 for none */
    void requireKnown(ArtifactVersion current, long skipped) throws AgentException, IOException {
        WatchRecord.Settings settings = watch.settings();
        LocalFolder folder = parts.folderOf(settings);
        // The record of a sync lags behind its base if the agent was killed just after an update.
        boolean isKnown = watch.sync() == null
                ? current.tree().equals(watch.last().tree()) || folder.isBasedOn(current.tree())
                : current.number() == skipped || folder.endsWith(current.tree());
        if (isKnown) return;
        if (current.number() < watch.last().version()) {
            throw ErrorCode.NOT_CURRENT.exception(
                    settings.target() + " was moved back to v" + current.number(),
                    Advice.of("to replace that version with the folder: ").command(settings.command()));
        }
        throw ErrorCode.NOT_CURRENT.exception(
                current.pushedBy() + " has pushed " + current.reference() + ", which the folder lacks",
                Advice.of("to update the folder and go on: ").command(settings.updateCommand()));
    }
}
