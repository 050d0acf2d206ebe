package dev.fileswarm.agent.platform.win32;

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
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Links the functions of kernel32 and advapi32.
 *
 * <p>64-bit Windows passes every integer, handle and pointer in a slot of 64 bits. So one method handle serves all functions with the same
 * number of arguments, which spares a command most of the time that linking takes.
 */
final class SystemDlls {
    private static final String LITERAL = "\\\\?\\";

    private static final SymbolLookup LIBRARIES =
            library("kernel32").or(library("advapi32")).or(library("kernelbase"));
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERROR_OFFSET =
            CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("GetLastError"));
    private static final Map<String, MemorySegment> FUNCTIONS = new ConcurrentHashMap<>();
    private static final Map<Integer, MethodHandle> BY_ARITY = new ConcurrentHashMap<>();

    private SystemDlls() {}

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

    static Dlls.Result call(String function, Object... arguments) {
        MemorySegment address = FUNCTIONS.computeIfAbsent(function, LIBRARIES::findOrThrow);
        try (Arena arena = Arena.ofConfined()) {
            long[] slots = new long[arguments.length];
            for (int i = 0; i < slots.length; i++) {
                slots[i] = switch (arguments[i]) {
                    case Number number -> number.longValue();
                    case MemorySegment memory -> memory.address();
                    case String text -> arena.allocateFrom(text, UTF_16LE).address();
                    case Path path ->
                        arena.allocateFrom(literal(path), UTF_16LE).address();
                    default -> throw new IllegalArgumentException("cannot pass " + arguments[i]);
                };
            }
            MemorySegment state = arena.allocate(CALL_STATE);
            long value = (long)
                    BY_ARITY.computeIfAbsent(slots.length, SystemDlls::link).invokeExact(address, state, slots);
            return new Dlls.Result(value, state.get(JAVA_INT, ERROR_OFFSET));
        } catch (Throwable e) {
            throw new IllegalStateException(function + " could not be called", e);
        }
    }

    /** With this prefix, a path may have more than 260 characters, and no name means a device. */
    private static String literal(Path path) {
        String text = path.toAbsolutePath().normalize().toString();
        return text.startsWith("\\\\") ? LITERAL + "UNC" + text.substring(1) : LITERAL + text;
    }
}
