package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.base.time.Clock;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code lsof} with a time limit. Thread-safe.
 *
 * <p>A dead network mount can block {@code lsof} so that even SIGKILL does not end it. A thread of its own therefore starts it and reads
 * its output, and the caller waits only for the time limit. After a timeout, callers of the same kind of search get that failure at once
 * until the process has ended and a pause has passed.
 *
 * <p>Only options of lsof 4.91 may be used, which is the version that macOS has.
 */
public final class Lsof {
    static final Duration PAUSE = Duration.ofMinutes(1);

    /** Where macOS has it. The PATH of a cron job lacks that folder. */
    private static final File SYSTEM_PROGRAM = new File("/usr/sbin/lsof");

    public static final Lsof INSTALLED = new Lsof(
            SYSTEM_PROGRAM.canExecute() ? SYSTEM_PROGRAM.getPath() : "lsof", Duration.ofSeconds(10), Clock.system());

    private static final String UNUSABLE = "lsof gives no usable answer";
    private static final String INTERRUPTED = "the wait for lsof was interrupted";
    private static final String FORMAT = "-F0" + LsofListing.FIELDS;
    private static final int MAX_OUTPUT_BYTES = 64 << 20;

    /** The working folder, the mapped files and the descriptors. With a selection, lsof on Linux does not repeat them for each thread. */
    private static final String DESCRIPTORS = "cwd,txt,mem,0-999999999";

    private final String program;
    private final Duration limit;
    private final Clock clock;
    private final ReentrantLock turn = new ReentrantLock();

    /** The number of listings that have begun. */
    private final AtomicLong listings = new AtomicLong();

    /** Guarded by {@link #turn}. */
    private @Nullable LsofListing latest;

    /** Many open files slow down the search of all processes, and a dead mount that of named files. So either may work without the other. */
    private enum Search {
        PROCESSES,
        NAMED_FILES
    }

    private final Map<Search, Timeout> timeouts = new ConcurrentHashMap<>();

    private record Timeout(FutureTask<String> run, long nanos) {}

    Lsof(String program, Duration limit, Clock clock) {
        this.program = program;
        this.limit = limit;
        this.clock = clock;
    }

    /**
     * Returns the lines of the output, of which there are none if lsof has found nothing. Empty if lsof is missing or too slow.
     *
     * @param arguments follow {@code -n -P -w}. File names must come after {@code --}.
     */
    public Optional<List<String>> run(String... arguments) {
        try {
            return Optional.of(
                    outputOf(Search.PROCESSES, List.of(arguments)).lines().toList());
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * Lists the files of all processes.
     *
     * <p>Callers that arrive during a run share the next one, so each waits for at most twice the time limit.
     */
    LsofListing list() {
        long earlierListings = listings.get();
        try {
            if (!turn.tryLock(2 * limit.toNanos(), TimeUnit.NANOSECONDS)) return LsofListing.failed(tooSlow());
            try {
                if (latest != null && listings.get() != earlierListings) return latest;
                latest = null;
                listings.incrementAndGet();
                latest = listNow();
                return latest;
            } finally {
                if (!turn.hasQueuedThreads()) latest = null; // it may take megabytes
                turn.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return LsofListing.failed(INTERRUPTED);
        }
    }

    private LsofListing listNow() throws InterruptedException {
        // With -b, lsof avoids calls that can block.
        return listing(Search.PROCESSES, List.of("-b", "-d", DESCRIPTORS, FORMAT));
    }

    /**
     * Lists the uses of some regular files. lsof skips a file that it cannot examine, so this process has them all open meanwhile. The
     * listing is valid only for those files that it shows as open in this process.
     */
    LsofListing list(Collection<Path> files) {
        // lsof examines no named file with -b. Instead, -S limits each call that can block to 2 s.
        List<String> arguments = new ArrayList<>(List.of("-S", "2", FORMAT, "-f", "--"));
        List<FileChannel> opened = new ArrayList<>();
        try (Closeable _ = () -> {
            for (FileChannel channel : opened) channel.close();
        }) {
            for (Path file : files) {
                opened.add(FileChannel.open(file));
                arguments.add(file.toAbsolutePath().toString());
            }
            return listing(Search.NAMED_FILES, arguments);
        } catch (IOException e) {
            return LsofListing.failed("a file cannot be opened");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return LsofListing.failed(INTERRUPTED);
        }
    }

    private LsofListing listing(Search search, List<String> arguments) throws InterruptedException {
        try {
            LsofListing listing = LsofListing.parse(outputOf(search, arguments));
            // The exit status does not tell a failure from an empty result, but a real listing includes this process.
            return listing.hasDescriptorOf(ProcessHandle.current().pid()) ? listing : LsofListing.failed(UNUSABLE);
        } catch (NumberFormatException e) {
            return LsofListing.failed(UNUSABLE);
        } catch (IOException e) {
            return LsofListing.failed(String.valueOf(e.getMessage()));
        }
    }

    /** Returns one character for each byte. The message of a failure is for the user. */
    private String outputOf(Search search, List<String> arguments) throws IOException, InterruptedException {
        Timeout last = timeouts.get(search);
        if (last != null && (!last.run().isDone() || clock.nanos() - last.nanos() < PAUSE.toNanos()))
            throw new IOException(tooSlow());
        long deadlineNanos = clock.nanos() + limit.toNanos();
        CompletableFuture<ProcessHandle> started = new CompletableFuture<>();
        FutureTask<String> run = new FutureTask<>(() -> execute(arguments, started));
        Thread.ofPlatform().daemon().name("fileswarm-lsof").start(run);
        try {
            return await(run, deadlineNanos);
        } catch (TimeoutException e) {
            timeouts.put(search, new Timeout(run, clock.nanos()));
            throw new IOException(tooSlow(), e);
        } catch (ExecutionException e) {
            throw new IOException(started.isDone() ? UNUSABLE : "lsof is not installed, or cannot be started", e);
        } finally {
            // Unlike Process.destroyForcibly, this does not close the stream that the other thread is reading.
            var _ = started.thenAccept(ProcessHandle::destroyForcibly);
        }
    }

    private String await(FutureTask<String> run, long deadlineNanos)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            try {
                return run.get(deadlineNanos - clock.nanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (clock.nanos() - deadlineNanos >= 0) throw e;
            }
        }
    }

    private String execute(List<String> arguments, CompletableFuture<ProcessHandle> started)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(program, "-n", "-P", "-w")); // no host names, port names or warnings
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File("/")) // or it could find itself working in a folder
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        started.complete(process.toHandle());
        process.getOutputStream().close();
        try (InputStream out = process.getInputStream()) {
            byte[] output = out.readNBytes(MAX_OUTPUT_BYTES);
            if (output.length == MAX_OUTPUT_BYTES || process.waitFor() > 1)
                throw new IOException("the output is incomplete");
            return new String(output, StandardCharsets.ISO_8859_1);
        }
    }

    private String tooSlow() {
        return "lsof did not answer within " + limit.toSeconds() + " s";
    }
}
