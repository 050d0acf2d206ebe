package dev.fileswarm.agent.platform.libc;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.Map;

/** Linux's {@code renameat2}. It is called by its number, because glibc has a function for it only since 2.28. */
public final class Renameat2 {
    private static final Map<String, Long> NUMBERS =
            Map.of("amd64", 316L, "aarch64", 276L, "riscv64", 276L, "ppc64le", 357L, "s390x", 347L);
    private static final long AT_FDCWD = -100;
    private static final long RENAME_NOREPLACE = 1;
    private static final long RENAME_EXCHANGE = 2;
    private static final MethodHandle SYSCALL = Libc.link(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));

    private Renameat2() {}

    /** Exchanges two files or folders in one step. Returns false, and changes nothing, where the system cannot do that. */
    public static boolean exchange(String one, String other) {
        return rename(one, other, RENAME_EXCHANGE);
    }

    /** Renames to a free name. Returns false, and changes nothing, if the name is taken or the system cannot do that. */
    public static boolean withoutReplacing(String from, String to) {
        return rename(from, to, RENAME_NOREPLACE);
    }

    private static boolean rename(String one, String other, long flags) {
        Long number = NUMBERS.get(System.getProperty("os.arch"));
        if (number == null) return false;
        // The installer moves this runtime's own folder, and closing an arena could load a class from it.
        Arena arena = Arena.ofAuto();
        try {
            return (long) SYSCALL.invokeExact(
                            number.longValue(),
                            AT_FDCWD,
                            arena.allocateFrom(one),
                            AT_FDCWD,
                            arena.allocateFrom(other),
                            flags)
                    == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("renameat2(2) could not be called", e);
        }
    }
}
