package dev.fileswarm.agent;

import java.io.IOException;
import java.nio.file.Path;

/** Another process that keeps a file open for writing until it is closed. */
public final class PausedWriter implements AutoCloseable {
    private final Process process;

    public PausedWriter(Path file) throws IOException {
        process = new ProcessBuilder("cat")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()))
                .start();
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
