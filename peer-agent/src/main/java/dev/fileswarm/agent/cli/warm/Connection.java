package dev.fileswarm.agent.cli.warm;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages between a client and the agent. Both are of one build, so only {@link Kind#READY} must keep its encoding. One thread
 * may receive while others send. An interrupt during either closes the connection.
 */
final class Connection implements AutoCloseable {
    enum Kind {
        /** The agent's first message, with its {@link ProcessTraits}. */
        READY,
        /** The client's {@link Request}. After sending it, the client may run the command itself only if it is declined or repeatable. */
        RUN,
        DECLINED,
        /** Bytes for stdout, as Latin-1. */
        OUT,
        /** The same for stderr. */
        ERR,
        /** Names one of those two. The reply is empty, or has the stream's error and whether its reader has gone. */
        FLUSH,
        /** Has the client put a question to its user. The reply has no field at the end of the input. */
        QUESTION,
        /** Asks for the terminal's width. */
        COLUMNS,
        /** What remains of the command if the agent exits. */
        CHECKPOINT,
        REPLY,
        /** The client has received a signal. */
        INTERRUPT,
        /** The agent's last message, with the exit status. */
        EXIT
    }

    record Message(Kind kind, List<String> fields) {}

    private final SocketChannel channel;
    private final DataInputStream in;
    private final DataOutputStream out;

    Connection(SocketChannel channel) {
        this.channel = channel;
        this.in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
    }

    /** A broken connection is reported by {@link #receive}, after the messages that are still unread. */
    synchronized void send(Kind kind, List<String> fields) {
        try {
            out.writeUTF(kind.name());
            out.writeInt(fields.size());
            for (String field : fields) {
                byte[] bytes = field.getBytes(StandardCharsets.UTF_8);
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            out.flush();
        } catch (IOException e) {
            // left to the receiving thread
        }
    }

    Message receive() throws IOException {
        try {
            Kind kind = Kind.valueOf(in.readUTF());
            List<String> fields = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                int length = in.readInt();
                byte[] bytes = in.readNBytes(length);
                if (bytes.length < length) throw new EOFException();
                fields.add(new String(bytes, StandardCharsets.UTF_8));
            }
            return new Message(kind, fields);
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed message", e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // the descriptor is released nevertheless
        }
    }
}
