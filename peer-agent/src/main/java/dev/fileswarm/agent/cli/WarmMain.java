package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.warm.LostAgentException;
import dev.fileswarm.agent.cli.warm.WarmClient;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.libc.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The entry of a warm command: {@code WarmMain SOCKET LAUNCHER ARGUMENT...}. If the agent does not take the command, the launcher
 * replaces this process, whose start-up cache has none of the commands' classes.
 */
@NullMarked
public final class WarmMain {
    private static final Duration ACCEPT_TIMEOUT = Duration.ofMillis(500);

    private WarmMain() {}

    public static void main(String[] words) throws Throwable {
        List<String> arguments = List.of(words).subList(2, words.length);
        if (!Ability.WARM_COMMANDS
                .isAvailable()) { // the socket is that of an agent on Linux, in a shared or copied home
            Main.main(arguments.toArray(String[]::new));
            return;
        }
        // Otherwise Java opens every jar on the class path to look for another provider, which takes a quarter of a
        // command's time.
        System.setProperty("java.nio.channels.spi.SelectorProvider", "sun.nio.ch.EPollSelectorProvider");
        BooleanSupplier isSignalled = Farewell.prepareFor(Thread.currentThread());
        OptionalInt status = run(Path.of(words[0]), ACCEPT_TIMEOUT, Surroundings.ofProcess(new Fileswarm()), arguments);
        Farewell.isOver();
        // After a signal, exit blocks, so the signal's status applies. Otherwise halt is faster.
        if (isSignalled.getAsBoolean()) System.exit(ExitStatus.INTERRUPTED.code());
        else if (status.isPresent()) Runtime.getRuntime().halt(status.getAsInt());
        else execLauncher(words.length - 1);
    }

    /** Returns the exit status, or empty if the command has yet to run. */
    public static OptionalInt run(
            Path socket, Duration acceptTimeout, Surroundings surroundings, List<String> arguments) {
        try {
            return WarmClient.run(socket, acceptTimeout, surroundings, arguments);
        } catch (LostAgentException e) {
            // In a scope of its own, so that a signal still reaches it through this thread.
            return OptionalInt.of(new Farewell.Scope().run(() -> Main.resume(surroundings, arguments, e)));
        }
    }

    /** Passes on the last words of this process's command line as bytes, because they need not be valid UTF-8. */
    private static void execLauncher(int wordCount) throws Throwable {
        String[] own = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1)
                .split("\0", -1);
        int end = own.length - 1;
        List<String> line = new ArrayList<>(List.of(own).subList(end - wordCount, end));
        line.add(1, "--declined-by-agent");
        line.addFirst("/bin/sh");
        Arena arena = Arena.global();
        MemorySegment argv = arena.allocate(ValueLayout.ADDRESS, line.size() + 1L);
        for (int i = 0; i < line.size(); i++)
            argv.setAtIndex(ValueLayout.ADDRESS, i, arena.allocateFrom(line.get(i), StandardCharsets.ISO_8859_1));
        int _ = (int) linkExecv().invokeExact(argv.get(ValueLayout.ADDRESS, 0), argv);
        throw new IOException("cannot run " + line.getFirst());
    }

    static MethodHandle linkExecv() {
        return Libc.link("execv", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS);
    }
}
