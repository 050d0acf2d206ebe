package dev.fileswarm.agent.cli.shell;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.Status;
import org.jspecify.annotations.NullMarked;

/**
 * JLine's line editor with a progress area below it. The terminal has one cursor, and drawing the area moves it away from the prompt.
 * So every thread writes under the editor's lock, which JLine's {@link Status} does not take by itself.
 */
@NullMarked
final class LineEditor extends LineReaderImpl {
    private static final String ERASE_LINE = "\r\u001b[K";

    LineEditor(Terminal terminal) {
        super(terminal, "fileswarm", null);
    }

    /** Replaces the lines of the progress area. An empty list removes the area. */
    void showProgress(List<String> lines) {
        exclusively(() -> {
            Status area = Status.getStatus(terminal, /* create= */ !lines.isEmpty());
            if (area == null) return;
            int oldHeight = area.size();
            int columns = Math.max(1, terminal.getSize().getColumns() - 1);
            area.update(lines.stream()
                    .map(line -> new AttributedString(line).columnSubSequence(0, columns))
                    .toList());
            if (reading && area.size() != oldHeight) {
                // JLine now draws the input again from the cursor's row, which would repeat the first rows of a wrapped
                // line.
                display.update(List.of(), 0);
                redisplay();
            }
            flush();
        });
    }

    /** Between two prompts, the text replaces the cursor's row, which may hold a command's progress. */
    @Override
    public void printAbove(String text) {
        exclusively(() -> super.printAbove(reading ? text : ERASE_LINE + text + "\n"));
    }

    /** Returns the stream for the output of commands. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                exclusively(() -> {
                    terminal.output().write(bytes, offset, length);
                    terminal.output().flush();
                });
            }
        };
    }

    /** A resize redraws the area on the signal's thread. */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the overridden method takes the monitor
    protected void handleSignal(Terminal.Signal signal) {
        exclusively(() -> super.handleSignal(signal));
    }

    private <E extends Exception> void exclusively(Drawing<E> drawing) throws E {
        lock.lock();
        try {
            drawing.run();
        } finally {
            lock.unlock();
        }
    }

    private interface Drawing<E extends Exception> {
        void run() throws E;
    }
}
