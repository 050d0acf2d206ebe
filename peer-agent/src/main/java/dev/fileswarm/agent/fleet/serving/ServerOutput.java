package dev.fileswarm.agent.fleet.serving;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Passes one output stream of a server on to a stream of this process. Writing never fails. Not thread-safe. */
public final class ServerOutput extends OutputStream {
    private static final int MAX_LINE_BYTES = 16 << 10;

    /**
     * A stream of this process.
     *
     * @param label begins each line; if it is empty, bytes pass unchanged and at once
     */
    public record Target(OutputStream stream, String label) {}

    private static volatile Target stdout = new Target(System.out, "");
    private static volatile Target stderr = new Target(System.err, "");

    private final Target target;

    /** A labelled line is written whole, so that no line of ours lands in its middle. */
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private boolean isAfterReturn;

    ServerOutput(Target target) {
        this.target = target;
    }

    /** Applies to all servers that this process starts from now on. */
    public static void redirect(Target out, Target err) {
        stdout = out;
        stderr = err;
    }

    static ServerOutput toStdout() {
        return new ServerOutput(stdout);
    }

    static ServerOutput toStderr() {
        return new ServerOutput(stderr);
    }

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (target.label().isEmpty()) {
            pass(bytes, offset, length);
            return;
        }
        for (int i = offset; i < offset + length; i++) addToLine(bytes[i]);
    }

    /** A carriage return also ends a line, so that a progress bar moves and keeps its label. */
    private void addToLine(int next) {
        if (line.size() == 0 && !(isAfterReturn && next == '\n'))
            line.writeBytes(target.label().getBytes(StandardCharsets.UTF_8));
        line.write(next);
        isAfterReturn = next == '\r';
        if (isAfterReturn || next == '\n') {
            pass(line.toByteArray(), 0, line.size());
            line.reset();
        } else if (line.size() >= MAX_LINE_BYTES) {
            addToLine('\n');
        }
    }

    private void pass(byte[] bytes, int offset, int length) {
        try {
            target.stream().write(bytes, offset, length);
        } catch (IOException e) {
            // The server runs on when our reader has gone.
        }
    }

    /** Leaves the target open. */
    @Override
    public void close() throws IOException {
        if (line.size() > 0) addToLine('\n');
        target.stream().flush();
    }
}
