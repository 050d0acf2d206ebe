package dev.fileswarm.agent.platform.net;

import dev.fileswarm.agent.platform.Platform;
import java.nio.channels.SocketChannel;
import java.util.OptionalLong;

/** The kernel's measurements of a TCP connection. Only Linux reports them. Thread-safe. */
public interface SocketStatistics {
    static SocketStatistics of(Platform platform) {
        return switch (platform) {
            case LINUX -> KernelRoundTrip::leastNanos;
            case POSIX, WINDOWS -> _ -> OptionalLong.empty();
        };
    }

    static SocketStatistics current() {
        return of(Platform.current());
    }

    /** The shortest round trip so far. Empty if the connection has ended, or if the system does not report it. */
    OptionalLong leastRoundTripNanos(SocketChannel channel);
}
