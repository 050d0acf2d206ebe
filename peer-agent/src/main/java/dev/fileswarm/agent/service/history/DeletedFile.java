package dev.fileswarm.agent.service.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A file that a working copy lacks, and that history can restore.
 *
 * @param time when it went; null if that has not been pushed
 */
public record DeletedFile(String path, long size, @Nullable Instant time) {
    /** Whether it is a sync's conflict copy, which was deleted on purpose. It comes back only if it is named. */
    @JsonProperty(value = "isSettledConflict", access = JsonProperty.Access.READ_ONLY)
    public boolean isSettledConflict() {
        return ConflictNames.isShared(TreePaths.name(path));
    }
}
