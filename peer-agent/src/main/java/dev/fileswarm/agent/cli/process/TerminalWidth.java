package dev.fileswarm.agent.cli.process;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The current number of columns of a terminal. Every call asks the kernel, so a resize needs no signal handler. If the terminal
 * reports no size, {@code COLUMNS} applies, and then 80.
 */
@NullMarked
final class TerminalWidth implements IntSupplier {
    private static final int DEFAULT_COLUMNS = 80;

    private final int descriptor;
    private final Map<String, String> environment;

    TerminalWidth(int descriptor, Map<String, String> environment) {
        this.descriptor = descriptor;
        this.environment = environment;
    }

    @Override
    public int getAsInt() {
        int columns = reported();
        if (columns > 0) return columns;
        String configured = environment.getOrDefault("COLUMNS", "");
        return configured.matches("[1-9][0-9]{0,3}") ? Integer.parseInt(configured) : DEFAULT_COLUMNS;
    }

    private int reported() {
        try {
            return WindowSize.columns(descriptor);
        } catch (Throwable unavailable) { // no ioctl on this platform, or native access is denied
            return 0;
        }
    }

    /** Linked on first use, because commands whose output is piped never need it. */
    @SuppressWarnings("restricted") // the launcher and the jar's manifest enable native access
    private static final class WindowSize {
        private static final boolean HAS_LINUX_NUMBERING =
                System.getProperty("os.name").equals("Linux")
                        && !System.getProperty("os.arch").startsWith("ppc");
        private static final long TIOCGWINSZ = HAS_LINUX_NUMBERING ? 0x5413 : 0x40087468;
        private static final int WINSIZE_FIELDS = 4;
        private static final int WS_COL = 1;
        private static final MethodHandle IOCTL = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("ioctl"),
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
                        Linker.Option.firstVariadicArg(2));

        static int columns(int descriptor) throws Throwable {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment size = arena.allocate(ValueLayout.JAVA_SHORT, WINSIZE_FIELDS);
                int result = (int) IOCTL.invokeExact(descriptor, TIOCGWINSZ, size);
                return result == 0 ? Short.toUnsignedInt(size.getAtIndex(ValueLayout.JAVA_SHORT, WS_COL)) : 0;
            }
        }
    }
}
