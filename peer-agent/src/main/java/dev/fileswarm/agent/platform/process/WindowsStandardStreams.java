package dev.fileswarm.agent.platform.process;

import static java.lang.foreign.ValueLayout.JAVA_CHAR;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.fileswarm.agent.platform.win32.Win32;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** A terminal is a console. It gets and gives UTF-16, so its code page does not matter. Pipes and files get the bytes as they are. */
final class WindowsStandardStreams implements StandardStreams {
    static final StandardStreams INSTANCE = new WindowsStandardStreams();

    /** The other two follow downwards. */
    private static final int STD_INPUT_HANDLE = -10;

    private static final int TYPE_DISK = 1;
    private static final int TYPE_PIPE = 3;
    private static final int PROCESS_ESCAPE_SEQUENCES = 0x1 | 0x4;
    private static final int BUFFER_CHARS = 4096;
    private static final String CTRL_Z = "\032";

    private static long handleOf(Win32 windows, int descriptor) {
        return windows.call("GetStdHandle", STD_INPUT_HANDLE - descriptor);
    }

    /** Also switches on the escape sequences that draw progress and colours. */
    @Override
    public boolean isTerminal(int descriptor) {
        try (Win32 windows = new Win32()) {
            long handle = handleOf(windows, descriptor);
            MemorySegment mode = windows.allocate(Integer.BYTES);
            if (!windows.succeeds("GetConsoleMode", handle, mode)) return false;
            if (descriptor != IN)
                windows.call("SetConsoleMode", handle, mode.get(JAVA_INT, 0) | PROCESS_ESCAPE_SEQUENCES);
            return true;
        }
    }

    @Override
    public int columns(int descriptor) {
        try (Win32 windows = new Win32()) {
            MemorySegment info =
                    windows.allocate(22); // CONSOLE_SCREEN_BUFFER_INFO, of which these are the window's edges
            return windows.succeeds("GetConsoleScreenBufferInfo", handleOf(windows, descriptor), info)
                    ? info.get(JAVA_SHORT, 14) - info.get(JAVA_SHORT, 10) + 1
                    : 0;
        }
    }

    @Override
    public boolean isPipe(int descriptor) {
        return typeOf(descriptor) == TYPE_PIPE;
    }

    @Override
    public boolean isRegularFile(int descriptor) {
        return typeOf(descriptor) == TYPE_DISK;
    }

    private static int typeOf(int descriptor) {
        try (Win32 windows = new Win32()) {
            return (int) windows.call("GetFileType", handleOf(windows, descriptor));
        }
    }

    @Override
    public boolean areOutputsJoined() {
        try (Win32 windows = new Win32()) {
            return (isTerminal(OUT) && isTerminal(ERR))
                    || windows.succeeds("CompareObjectHandles", handleOf(windows, OUT), handleOf(windows, ERR));
        }
    }

    @Override
    public OutputStream output(int descriptor) {
        return isTerminal(descriptor) ? new ConsoleOutput(descriptor) : StandardStreams.super.output(descriptor);
    }

    @Override
    public InputStream input() {
        return isTerminal(IN) ? new ConsoleInput() : System.in;
    }

    private static final class ConsoleOutput extends OutputStream {
        private final int descriptor;
        private final CharsetDecoder decoder =
                StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

        /** The start of a character whose end comes with the next write. */
        private ByteBuffer rest = ByteBuffer.allocate(0);

        ConsoleOutput(int descriptor) {
            this.descriptor = descriptor;
        }

        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            rest = ByteBuffer.allocate(rest.remaining() + length)
                    .put(rest)
                    .put(bytes, offset, length)
                    .flip();
            CharBuffer text = CharBuffer.allocate(BUFFER_CHARS);
            try (Win32 windows = new Win32()) {
                for (boolean hasMore = true; hasMore; text.clear()) {
                    hasMore =
                            decoder.decode(rest, text, /* endOfInput= */ false).isOverflow();
                    String part = text.flip().toString();
                    if (!windows.succeeds(
                            "WriteConsoleW",
                            handleOf(windows, descriptor),
                            part,
                            part.length(),
                            windows.allocate(Integer.BYTES),
                            0)) throw new IOException(windows.describe(windows.lastError()));
                }
            }
        }
    }

    /** Reads a line at a time. Ctrl-Z at its start ends the input. */
    private static final class ConsoleInput extends InputStream {
        private ByteBuffer line = ByteBuffer.allocate(0);

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) return 0;
            if (!line.hasRemaining()) line = StandardCharsets.UTF_8.encode(readLine());
            int count = Math.min(length, line.remaining());
            line.get(into, offset, count);
            return count == 0 ? -1 : count;
        }

        private static String readLine() throws IOException {
            try (Win32 windows = new Win32()) {
                MemorySegment chars = windows.allocate(BUFFER_CHARS * Character.BYTES);
                MemorySegment count = windows.allocate(Integer.BYTES);
                if (!windows.succeeds("ReadConsoleW", handleOf(windows, IN), chars, BUFFER_CHARS, count, 0))
                    throw new IOException(windows.describe(windows.lastError()));
                String text = new String(chars.toArray(JAVA_CHAR), 0, count.get(JAVA_INT, 0));
                return text.startsWith(CTRL_Z) ? "" : text;
            }
        }
    }
}
