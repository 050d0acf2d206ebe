package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Platform;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;

/** Tells where the standard streams of this process lead. A stream is named by its descriptor. */
public interface StandardStreams {
    int IN = 0;
    int OUT = 1;
    int ERR = 2;

    static StandardStreams of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxStandardStreams.INSTANCE;
            case POSIX -> PosixStandardStreams.INSTANCE;
            case WINDOWS -> WindowsStandardStreams.INSTANCE;
        };
    }

    static StandardStreams current() {
        return of(Platform.current());
    }

    boolean isTerminal(int descriptor);

    /** The width of the terminal behind {@link #OUT} or {@link #ERR}, which follows a resize. Zero if it is unknown. */
    int columns(int descriptor);

    /** Whether the stream leads to another program, through a pipe or a socket. */
    boolean isPipe(int descriptor);

    boolean isRegularFile(int descriptor);

    /** Whether {@link #OUT} and {@link #ERR} lead to the same place, as on a terminal or after {@code 2>&1}. */
    boolean areOutputsJoined();

    /** Takes UTF-8 for {@link #OUT} or {@link #ERR}, without a buffer. */
    default OutputStream output(int descriptor) {
        return new FileOutputStream(descriptor == OUT ? FileDescriptor.out : FileDescriptor.err);
    }

    /** What a person types arrives in UTF-8. */
    default InputStream input() {
        return System.in;
    }
}
