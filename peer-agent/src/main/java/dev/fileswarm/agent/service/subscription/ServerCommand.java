package dev.fileswarm.agent.service.subscription;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A server that is kept running on the live version.
 *
 * @param command a shell command that stays in the foreground
 * @param drainMillis the time between failing {@code /ready} and stopping the server for a switch
 * @param stopTimeoutMillis the time between SIGTERM and SIGKILL
 * @param mergesOutput whether its standard output goes to standard error, because ours has JSON lines
 */
@NullMarked
public record ServerCommand(String command, long drainMillis, long stopTimeoutMillis, boolean mergesOutput) {
    public ServerCommand {
        if (command.isBlank()) throw new IllegalArgumentException("the server's command is empty");
    }

    public Duration drain() {
        return Duration.ofMillis(drainMillis);
    }

    public Duration stopTimeout() {
        return Duration.ofMillis(stopTimeoutMillis);
    }

    /** How much longer a process needs to end if it runs this server. */
    public static Duration timeToStop(@Nullable ServerCommand server) {
        return server == null ? Duration.ZERO : server.stopTimeout();
    }
}
