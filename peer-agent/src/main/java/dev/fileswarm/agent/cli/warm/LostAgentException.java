package dev.fileswarm.agent.cli.warm;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The connection broke after the agent may have started the command, which must therefore not run again. */
public final class LostAgentException extends Exception {
    private static final long serialVersionUID = 1;

    private final @Nullable String checkpoint;

    LostAgentException(@Nullable String checkpoint, Exception cause) {
        super(cause);
        this.checkpoint = checkpoint;
    }

    /** What remains of the command, if it can continue without the agent. */
    public Optional<String> checkpoint() {
        return Optional.ofNullable(checkpoint);
    }
}
