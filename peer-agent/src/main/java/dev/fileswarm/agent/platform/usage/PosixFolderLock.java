package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.libc.Libc;
import dev.fileswarm.agent.platform.libc.NativeFile;
import dev.fileswarm.protocol.rollout.State;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A folder that is open for {@code flock(2)}, which needs only read access. Java's own locks neither see that lock nor work on folders, so
 * the POSIX platform also makes this call to the C library.
 */
final class PosixFolderLock implements FolderLock {
    private static final int LOCK_SH = 1;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;
    private static final int LOCK_UN = 8;

    /** Its number on Linux, and on macOS and the BSDs. Each is EDEADLK on the other systems, which this call never reports. */
    private static final Set<Integer> EWOULDBLOCK = Set.of(11, 35);

    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle FLOCK = Libc.link(
            "flock",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT),
            Linker.Option.captureCallState("errno"));

    private final @Nullable NativeFile folder;
    private final State state;

    PosixFolderLock(Path path, boolean isShared) {
        this.folder = NativeFile.open(path.resolve("."), "re"); // only a folder, and closed on exec
        this.state = folder == null ? State.UNAVAILABLE : flock(folder, (isShared ? LOCK_SH : LOCK_EX) | LOCK_NB);
    }

    @Override
    public State state() {
        return state;
    }

    private static State flock(NativeFile file, int operation) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment callState = arena.allocate(CALL_STATE);
            if ((int) FLOCK.invokeExact(callState, file.descriptor(), operation) == 0) return State.HELD;
            return EWOULDBLOCK.contains(callState.get(ValueLayout.JAVA_INT, ERRNO_OFFSET))
                    ? State.BUSY
                    : State.UNAVAILABLE;
        } catch (Throwable e) {
            throw new IllegalStateException("flock(2) could not be called", e);
        }
    }

    @Override
    public void close() {
        if (folder == null) return;
        flock(folder, LOCK_UN); // a child process that is just starting shares the descriptor
        folder.close();
    }
}
