package dev.fileswarm.agent.service.subscription;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings for all subscribed folders of an agent.
 *
 * @param recreatesFolders whether a folder without its state has been wiped, and is not a missing disk
 * @param retentionGrace how long a version stays after it was last locked
 * @param root where to look for an {@link AbandonedFolder}; null for nowhere
 */
@NullMarked
public record FolderSettings(
        boolean recreatesFolders,
        Duration retentionGrace,
        @Nullable Path root,
        boolean deletesAbandoned) {
    public static final FolderSettings DEFAULT = new FolderSettings(false, Duration.ofMinutes(10), null, false);
}
