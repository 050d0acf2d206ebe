package dev.fileswarm.agent.platform.win32;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A few calls to kernel32 and advapi32, and the memory that they use. Not thread-safe.
 */
public final class Win32 implements AutoCloseable {
    public static final int ERROR_SHARING_VIOLATION = 32;
    public static final int ERROR_ALREADY_EXISTS = 183;

    private static final int ERROR_FILE_NOT_FOUND = 2;
    private static final int ERROR_PATH_NOT_FOUND = 3;
    private static final int ERROR_ACCESS_DENIED = 5;
    private static final int FORMAT_SYSTEM_MESSAGE = 0x1200;
    private static final int MAX_MESSAGE_CHARS = 512;
    private final Arena arena = Arena.ofConfined();
    private final Dlls dlls;
    private int lastError;

    public Win32() {
        this(Dlls.SYSTEM);
    }

    public Win32(Dlls dlls) {
        this.dlls = dlls;
    }

    Dlls dlls() {
        return dlls;
    }

    /** See {@link Dlls#call}. */
    public long call(String function, Object... arguments) {
        Dlls.Result result = dlls.call(function, arguments);
        lastError = result.lastError();
        return result.value();
    }

    /** Calls a function that returns a {@code BOOL}. */
    public boolean succeeds(String function, Object... arguments) {
        return (int) call(function, arguments) != 0;
    }

    /** The same, but a failure is thrown as one of this file. */
    public void require(Path file, String function, Object... arguments) throws FileSystemException {
        if (!succeeds(function, arguments)) throw failure(file, lastError());
    }

    /** {@code GetLastError} after the latest call. */
    public int lastError() {
        return lastError;
    }

    /** Zeroed memory that lasts until {@link #close}. */
    public MemorySegment allocate(long bytes) {
        return arena.allocate(bytes, Long.BYTES);
    }

    /** Reads a text that Windows has allocated, given the place of its pointer, and frees it. */
    @SuppressWarnings("restricted")
    public String takeText(MemorySegment pointer) {
        MemorySegment text = pointer.get(ADDRESS, 0).reinterpret(Integer.MAX_VALUE);
        String copy = text.getString(0, UTF_16LE);
        call("LocalFree", text);
        return copy;
    }

    /** The exception that the JDK has for an error. */
    public FileSystemException failure(Path file, int error) {
        return switch (error) {
            case ERROR_FILE_NOT_FOUND, ERROR_PATH_NOT_FOUND -> new NoSuchFileException(file.toString());
            case ERROR_ACCESS_DENIED -> new AccessDeniedException(file.toString());
            default -> new FileSystemException(file.toString(), null, describe(error));
        };
    }

    /** The system's words for an error. */
    public String describe(int error) {
        MemorySegment text = allocate(MAX_MESSAGE_CHARS * Character.BYTES);
        return succeeds("FormatMessageW", FORMAT_SYSTEM_MESSAGE, 0, error, 0, text, MAX_MESSAGE_CHARS, 0)
                ? text.getString(0, UTF_16LE).strip().replaceFirst("\\.$", "")
                : "error " + error;
    }

    @Override
    public void close() {
        arena.close();
    }
}
