package dev.fileswarm.agent.platform.libc;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The C library of macOS. Tests on other systems have a stand-in. Thread-safe. */
public interface LibSystem {
    /**
     * Calls a function that is not variadic, with numbers and paths. A pointer is a number. If the function returns an {@code int}, the
     * upper half of the result is undefined.
     */
    long call(String function, Object... arguments);

    /** Links each function on first use. Both processors of a Mac pass every integer and pointer in a register of 64 bits. */
    final class Linked implements LibSystem {
        private final Map<String, MethodHandle> functions = new ConcurrentHashMap<>();

        @Override
        public long call(String function, Object... arguments) {
            MethodHandle handle = functions.computeIfAbsent(function, _ -> link(function, arguments.length));
            try (Arena arena = Arena.ofConfined()) {
                long[] registers = new long[arguments.length];
                for (int i = 0; i < registers.length; i++) {
                    registers[i] = arguments[i] instanceof Path path
                            ? arena.allocateFrom(path.toString()).address()
                            : ((Number) arguments[i]).longValue();
                }
                return (long) handle.invokeExact(registers);
            } catch (Throwable e) {
                throw new IllegalStateException(function + " could not be called", e);
            }
        }

        private static MethodHandle link(String function, int arity) {
            MemoryLayout[] registers = Collections.nCopies(arity, JAVA_LONG).toArray(MemoryLayout[]::new);
            return Libc.link(function, JAVA_LONG, registers).asSpreader(long[].class, arity);
        }
    }
}
