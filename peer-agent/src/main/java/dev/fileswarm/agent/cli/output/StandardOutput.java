package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.cli.process.ProcessOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

/**
 * The bytes of a file on their way to stdout. A PrintStream keeps to itself that its disk is full or its reader gone; whoever
 * sends a file must hear of it at once.
 *
 * <p>Where an agent ends on the way, the next one sends the file from its beginning: what is out already is left out then.
 */
public final class StandardOutput extends OutputStream {
    private final PrintStream out;
    private final Runnable beforeFirstByte;
    private long writtenBytes;
    private long sentBytes; // since the file's beginning

    public StandardOutput(PrintStream out, Runnable beforeFirstByte) {
        this.out = out;
        this.beforeFirstByte = beforeFirstByte;
    }

    /** What is sent from now on is the same file from its first byte. */
    public void beginAnew() {
        sentBytes = 0;
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int known = (int) Math.min(length, writtenBytes - sentBytes);
        sentBytes += length;
        if (known == length) return;
        if (writtenBytes == 0) beforeFirstByte.run();
        out.write(bytes, offset + known, length - known);
        requireWritten();
        writtenBytes = sentBytes;
    }

    @Override
    public void flush() throws IOException {
        requireWritten();
    }

    private void requireWritten() throws IOException {
        if (!out.checkError()) return; // flushes, too
        throw new IOException(ProcessOutput.isReaderGone(out) ? "broken pipe" : ProcessOutput.whyNotWritten(out));
    }
}
