package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;

/** Hears of each attempt to publish. If a publish fails after {@link #sending} and without {@link #refused}, its outcome is unknown. */
public interface PublishListener {
    /** The tag points to this version now. An exception leaves it there. */
    default void replacing(ArtifactVersion current) throws AgentException, IOException {}

    /** Whether any move since {@link #replacing} must cause another attempt. Otherwise only a new version does. */
    default boolean isConditional() {
        return false;
    }

    /** The tag is about to point to this version. An exception prevents that. */
    void sending(ArtifactVersion version) throws IOException;

    /** The tracker has answered that it did not move the tag. */
    default void refused() {}
}
