package dev.fileswarm.agent.platform.win32;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A few calls to kernel32 and advapi32, and the memory that they use. Not thread-safe.
 *
 * <p>64-bit Windows passes every integer, handle and pointer in a slot of 64 bits. So one method handle serves all functions with the same
 * number of arguments, which spares a command most of the time that linking takes.
 */
public final class Win32 implements AutoCloseable {
    public static final int ERROR_SHARING_VIOLATION = 32;
    public static final int ERROR_ALREADY_EXISTS = 183;

    private static final int ERROR_FILE_NOT_FOUND = 2;
    private static final int ERROR_PATH_NOT_FOUND = 3;
    private static final int ERROR_ACCESS_DENIED = 5;
    private static final int FORMAT_SYSTEM_MESSAGE = 0x1200;
    private static final int MAX_MESSAGE_CHARS = 512;
    private static final String LITERAL = "\\\\?\\";

    private static final SymbolLookup LIBRARIES =
            library("kernel32").or(library("advapi32")).or(library("kernelbase"));
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERROR_OFFSET =
            CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("GetLastError"));
    private static final Map<String, MemorySegment> FUNCTIONS = new ConcurrentHashMap<>();
    private static final Map<Integer, MethodHandle> BY_ARITY = new ConcurrentHashMap<>();

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = arena.allocate(CALL_STATE);

    @SuppressWarnings("restricted") // the launcher and the jar's manifest enable native access
    private static SymbolLookup library(String name) {
        return SymbolLookup.libraryLookup(name, Arena.global());
    }

    @SuppressWarnings("restricted")
    private static MethodHandle link(int arity) {
        MemoryLayout[] slots = Collections.nCopies(arity, JAVA_LONG).toArray(MemoryLayout[]::new);
        return Linker.nativeLinker()
                .downcallHandle(FunctionDescriptor.of(JAVA_LONG, slots), Linker.Option.captureCallState("GetLastError"))
                .asSpreader(long[].class, arity);
    }

    /** Takes numbers, memory, texts and paths. If the function returns 32 bits, the upper half of the result is undefined. */
    public long call(String function, Object... arguments) {
        long[] slots = new long[arguments.length];
        for (int i = 0; i < slots.length; i++) {
            slots[i] = switch (arguments[i]) {
                case Number number -> number.longValue();
                case MemorySegment memory -> memory.address();
                case String text -> arena.allocateFrom(text, UTF_16LE).address();
                case Path path -> arena.allocateFrom(literal(path), UTF_16LE).address();
                default -> throw new IllegalArgumentException("cannot pass " + arguments[i]);
            };
        }
        MemorySegment address = FUNCTIONS.computeIfAbsent(function, LIBRARIES::findOrThrow);
        try {
            return (long) BY_ARITY.computeIfAbsent(slots.length, Win32::link).invokeExact(address, state, slots);
        } catch (Throwable e) {
            throw new IllegalStateException(function + " could not be called", e);
        }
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
        return state.get(JAVA_INT, ERROR_OFFSET);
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

    /** With this prefix, a path may have more than 260 characters, and no name means a device. */
    private static String literal(Path path) {
        String text = path.toAbsolutePath().normalize().toString();
        return text.startsWith("\\\\") ? LITERAL + "UNC" + text.substring(1) : LITERAL + text;
    }

    @Override
    public void close() {
        arena.close();
    }
}
