package dev.fileswarm.agent.base.model;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The version of this program. */
@NullMarked
public final class AgentVersion {
    /** From the jar's manifest. */
    public static final String CURRENT =
            Objects.requireNonNullElse(AgentVersion.class.getPackage().getImplementationVersion(), "(development)");

    private AgentVersion() {}
}
