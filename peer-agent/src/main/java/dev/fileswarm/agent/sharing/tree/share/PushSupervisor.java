package dev.fileswarm.agent.sharing.tree.share;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Takes part in a push on behalf of a watch. An exception stops the push, and leaves the tag where it is. */
public interface PushSupervisor {

    PushSupervisor NONE = new PushSupervisor() {};

    /** Null if the folder is not watched. */
    default TreeCopy.@Nullable Watched kind() {
        return null;
    }

    default ScanOptions prepare(ScanOptions options, StandIns standIns) {
        return options;
    }

    /** Judges the finished scan, and the warning that most of the tag's version is gone, if there is one. */
    default void review(ScanSummary scan, @Nullable String shrinkage)
            throws AgentException, IOException, InterruptedException {}

    /** The tag is about to leave this version. */
    default void replacing(ArtifactVersion current) throws AgentException, IOException {}
}
