package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.SubscriptionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads from a subscribed folder which version is in service. */
public final class LiveVersion {
    private LiveVersion() {}

    /** The version whose hook succeeded last. Unlike the target of {@code current}, it does not change while a hook runs. */
    public static Optional<Long> of(SubscriptionStatus status) {
        return status.liveVersion() == null ? Optional.empty() : in(Path.of(status.folder()));
    }

    static Optional<Long> in(Path folder) {
        if (!Files.exists(folder.resolve(SubscribedFolder.CURRENT))) return Optional.empty();
        try {
            return SubscribedFolder.read(folder).map(FolderRecord::live);
        } catch (AgentException | IOException unreadable) {
            return Optional.empty(); // the subscription's own state gives the reason
        }
    }
}
