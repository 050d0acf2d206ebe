package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.folder.served.FolderPresence;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The checks that hold a watch without reading its folder: of the disk, and of the tag. */
record WatchGuard(WatchParts parts, WatchRecord watch) {

    void requireFolder() throws AgentException {
        Advice toEnd = Advice.of("it goes on when that is back; to end it: ")
                .command("withdraw " + ShellWord.of(watch.settings().artifact()));
        FolderPresence presence =
                new FolderPresence(watch.settings().folder(), watch.last().mounts());
        presence.requireMounts(toEnd);
        WatchRecord.Settings settings = watch.settings();
        if (!settings.destination().equals(settings.path()))
            throw ErrorCode.NOT_CURRENT.exception(
                    settings.link() + " now leads to " + settings.destination(),
                    Advice.of("to push and watch that: ").command(settings.command()));
        presence.requirePath(toEnd);
    }

    /** The tag may have the watch's own version, whose answer was lost. */
    void recoverLostPush() {
        parts.recovery().run(Instant.now());
    }

    /** Fails if a push would undo a rollback, another writer's version, or a removal. Call {@link #recoverLostPush} first. */
    void requireTag(PushSupervisor.CurrentVersion tag) throws AgentException, IOException, InterruptedException {
        SignedVersion current = currentVersion(tag);
        if (current == null)
            throw ErrorCode.NOT_CURRENT.exception(
                    watch.settings().target() + " no longer exists",
                    Advice.of("to publish it again: ").command(watch.settings().command()));
        requireKnown(ArtifactVersion.of(current));
    }

    private @Nullable SignedVersion currentVersion(PushSupervisor.CurrentVersion tag)
            throws AgentException, IOException, InterruptedException {
        try {
            return tag.current();
        } catch (AgentException e) {
            throw e.reworded("asking the tracker has failed (" + e.getMessage() + ")", Advice.of("it is tried again"));
        }
    }

    void requireKnown(ArtifactVersion current) throws AgentException, IOException {
        WatchRecord.Settings settings = watch.settings();
        LocalFolder folder = parts.folderOf(settings);
        if (current.tree().equals(watch.last().tree()) || folder.isBasedOn(current.tree())) return;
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
