package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Platform;
import java.util.Optional;

/** Identifies the machine or container of this process. Another process, perhaps of another release, may store the ids and compare them. */
public interface Host {
    static Host of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxHost.INSTANCE;
            case POSIX -> PosixHost.INSTANCE;
            case WINDOWS -> WindowsHost.INSTANCE;
        };
    }

    static Host current() {
        return of(Platform.current());
    }

    /** Unlike the JDK's way, this does not need the name to resolve. */
    Optional<String> name();

    /** An id for {@link #sharesLoopbackWith}, which holds at least while this process runs. */
    Optional<String> loopbackId();

    /** Whether this process is known to have the loopback interface of the process that made the id. */
    boolean sharesLoopbackWith(String loopbackId);

    /** The same for all processes of a host that share their mounts and their root folder. */
    Optional<String> mountsId();
}
