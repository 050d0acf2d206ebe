package dev.fileswarm.agent.fleet.serving.state;

import org.jspecify.annotations.Nullable;

/** What a supervisor is doing. {@link ServerMachine} describes the phases and their order. */
public sealed interface ServerPhase {
    record Idle() implements ServerPhase {}

    /** With a port, the next start waits for it. */
    record Stopping(@Nullable Integer busyPort) implements ServerPhase {}

    record AwaitingPort() implements ServerPhase {}

    record Preparing() implements ServerPhase {}

    record Launching(boolean hasAwaitedPort) implements ServerPhase {}

    /** With a port, this run has begun while that was busy, and has not answered since. */
    record Running(@Nullable Integer busyPort) implements ServerPhase {}

    record Exited(Failure failure) implements ServerPhase {}

    record Draining() implements ServerPhase {}

    record Standby() implements ServerPhase {}

    record InHook(boolean isUndone) implements ServerPhase {}

    record Verifying() implements ServerPhase {}
}
