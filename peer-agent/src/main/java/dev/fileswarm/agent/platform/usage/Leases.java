package dev.fileswarm.agent.platform.usage;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.libc.Libc;
import dev.fileswarm.agent.platform.libc.NativeFile;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * Asks Linux whether a file has a writer, by taking a read lease for an instant. The kernel refuses one while any process has the file open
 * for writing, whatever its account or container, and under whatever name it has opened the file. Only the file's owner and root may ask.
 */
final class Leases {
    private static final int F_SETSIG = 10;
    private static final int F_SETLEASE = 1024;
    private static final int F_RDLCK = 0;
    private static final int F_UNLCK = 2;
    private static final int EAGAIN = 11;

    /** A writer that comes during the lease signals its holder. This signal is ignored, whereas the default one would end the process. */
    private static final int SIGURG = 23;

    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle FCNTL = Libc.link(
            "fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2),
            Linker.Option.captureCallState("errno"));

    private Leases() {}

    static boolean provesWriter(Path file) {
        return hasWriter(file) == Answer.YES;
    }

    /** Counts this process too. Unknown if the kernel does not tell; a network file system refuses leases for other reasons as well. */
    static Answer hasWriter(Path file) {
        try (NativeFile opened = NativeFile.open(file, "re")) {
            if (opened == null || control(opened, F_SETSIG, SIGURG) != 0) return Answer.UNKNOWN;
            int errno = control(opened, F_SETLEASE, F_RDLCK);
            if (errno != 0) return errno == EAGAIN && Disk.current().isLocal(file) ? Answer.YES : Answer.UNKNOWN;
            // A child that is being started shares the descriptor, so closing it may not end the lease.
            control(opened, F_SETLEASE, F_UNLCK);
            return Answer.NO;
        }
    }

    /** Returns {@code errno}, or 0. */
    private static int control(NativeFile file, int command, int argument) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CALL_STATE);
            int status = (int) FCNTL.invokeExact(state, file.descriptor(), command, argument);
            return status == 0 ? 0 : state.get(JAVA_INT, ERRNO_OFFSET);
        } catch (Throwable e) {
            throw new IllegalStateException("fcntl(2) could not be called", e);
        }
    }
}
