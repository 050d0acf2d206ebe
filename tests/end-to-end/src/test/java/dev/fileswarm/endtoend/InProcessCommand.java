package dev.fileswarm.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A command or tracker that runs on a thread of this JVM, and looks like a process. It has no pid and cannot be killed. */
final class InProcessCommand extends Process {
    private static final Set<String> AGENT_COMMANDS = Set.of("peer", "seed", "gateway");

    private final List<String> arguments;
    private final Map<String, String> environment;
    private final MemoryPipe in = new MemoryPipe();
    private final MemoryPipe out = new MemoryPipe();
    private final MemoryPipe err = new MemoryPipe();
    private final Thread thread;
    private volatile int status = -1;

    /** Starts the command. {@code mergesErrors} sends its standard error to its standard output. */
    InProcessCommand(List<String> arguments, Map<String, String> environment, boolean mergesErrors) {
        this.arguments = arguments;
        this.environment = environment;
        // Interrupting a virtual thread also ends its wait for a socket. A starting tracker would occupy a carrier for
        // seconds.
        Thread.Builder threads = isTracker() ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
        thread = threads.name(String.join(" ", arguments)).start(() -> run(mergesErrors));
    }

    private boolean isTracker() {
        return arguments.getFirst().equals("tracker");
    }

    private void run(boolean mergesErrors) {
        try (PrintStream output = new PrintStream(out, true, UTF_8);
                PrintStream separate = new PrintStream(err, true, UTF_8)) {
            PrintStream errors = mergesErrors ? output : separate;
            try {
                status = isTracker()
                        ? Programs.runTracker(arguments.subList(1, arguments.size()), environment, output, errors)
                        : Programs.runAgent(arguments, environment, in.source(), output, errors);
            } catch (Exception e) {
                e.printStackTrace(errors);
            }
        }
    }

    /** Stops an agent with {@code fileswarm stop}, and interrupts any other command. */
    @Override
    public void destroy() {
        if (!isAlive()) return;
        in.close();
        if (AGENT_COMMANDS.contains(arguments.getFirst())) {
            new InProcessCommand(List.of("stop"), environment, true).onExit().join();
        } else {
            thread.interrupt();
        }
    }

    @Override
    public Process destroyForcibly() {
        thread.interrupt();
        return this;
    }

    @Override
    public ProcessHandle toHandle() {
        throw new UnsupportedOperationException("a kill or a signal needs Fileswarm.asProcess(): " + arguments);
    }

    @Override
    public boolean isAlive() {
        return thread.isAlive();
    }

    @Override
    public int waitFor() throws InterruptedException {
        thread.join();
        return status;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return thread.join(Duration.of(timeout, unit.toChronoUnit()));
    }

    @Override
    public int exitValue() {
        if (isAlive()) throw new IllegalThreadStateException("still running: " + arguments);
        return status;
    }

    @Override
    public OutputStream getOutputStream() {
        return in;
    }

    @Override
    public InputStream getInputStream() {
        return out.source();
    }

    @Override
    public InputStream getErrorStream() {
        return err.source();
    }
}
