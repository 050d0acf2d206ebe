package dev.fileswarm.agent.fleet.attach.channel;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Messages over a socket, which may be blocking or not. One thread reads, and any may send. */
public final class MessageChannel implements AutoCloseable {
    private static final int MAX_LINE_BYTES = 16 << 10;

    private final SocketChannel socket;
    private final ByteBuffer received = ByteBuffer.allocate(MAX_LINE_BYTES);

    /** How many of the received bytes are known to be no line feed. */
    private int scanned;

    public MessageChannel(SocketChannel socket) {
        this.socket = socket;
    }

    /** Returns the next message; null if the socket is non-blocking and has no whole one yet. */
    public @Nullable Message read() throws IOException {
        while (true) {
            for (; scanned < received.position(); scanned++) {
                if (received.get(scanned) == '\n') return Message.parse(takeLine());
            }
            if (!received.hasRemaining()) throw new ProtocolException("line too long");
            int count = socket.read(received);
            if (count < 0) throw new EOFException("the connection was closed");
            if (count == 0) return null;
        }
    }

    private String takeLine() {
        String line = new String(received.array(), 0, scanned, StandardCharsets.US_ASCII);
        received.flip().position(scanned + 1).compact();
        scanned = 0;
        return line;
    }

    /** Leaves failures to {@link #read}. A full non-blocking socket is one: the other side has long stopped reading. */
    public void send(Message message) {
        ByteBuffer line = StandardCharsets.US_ASCII.encode(message.toLine() + "\n");
        try {
            socket.write(line);
            if (line.hasRemaining()) socket.shutdownInput();
        } catch (IOException e) {
            // the reader sees the end of the connection
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // nothing is buffered
        }
    }
}
