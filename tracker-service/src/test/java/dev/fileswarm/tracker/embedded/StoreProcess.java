package dev.fileswarm.tracker.embedded;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A store as a real process, of the classes under test. */
public final class StoreProcess implements AutoCloseable {
    private static final String READY = "fileswarm store listening on ";

    private final Process process;
    private final String connectionString;

    private StoreProcess(Process process, String connectionString) {
        this.process = process;
        this.connectionString = connectionString;
    }

    /** What the process runs. */
    public static void main(String[] arguments) {
        StoreRunner.run(0, Path.of(arguments[0]), System.out);
    }

    public static StoreProcess start(Path folder) {
        List<String> command = List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xshare:auto",
                "-cp",
                System.getProperty("java.class.path"),
                StoreProcess.class.getName(),
                folder.toString());
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
            String line = lines.readLine();
            while (line != null && !line.startsWith(READY)) {
                line = lines.readLine();
            }
            if (line == null) {
                throw new IllegalStateException("the store ended before it was ready");
            }
            Thread.ofVirtual().start(() -> lines.lines().forEach(ignored -> {}));
            return new StoreProcess(
                    process, Files.readString(folder.resolve("store.uri")).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String connectionString() {
        return connectionString;
    }

    /** {@code kill -9} */
    public void kill() {
        end(process.destroyForcibly());
    }

    /** {@code kill -15} */
    @Override
    public void close() {
        process.destroy();
        end(process);
    }

    private static void end(Process process) {
        try {
            if (!process.waitFor(30, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("the store does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
        }
    }
}
