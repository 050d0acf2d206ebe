package dev.fileswarm.agent.fleet.attach.server;

import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.attach.channel.MessageChannel;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the socket of a folder with its {@link Roster}, on one thread that no consumer can block. */
public final class ChannelServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ChannelServer.class);

    /** Beyond this many connections without a hello, the oldest is closed. */
    static final int MAX_SILENT = 64;

    private static final int ACCEPTS_PER_TURN = 16;
    private static final int MAX_MESSAGES_PER_TURN = 256;
    private static final Duration TICK = Duration.ofMillis(500);

    /** The pause after each turn bounds the work that a flood causes. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final ServerSocketChannel listener;
    private final Selector selector;
    private final Roster roster;
    private final Runnable afterTurn;
    private final Thread thread = Thread.ofVirtual().name("attach channel").unstarted(this::run);
    private volatile boolean isClosed;

    // Used by that thread only.
    private final SequencedSet<MessageChannel> silent = new LinkedHashSet<>();
    private final Map<MessageChannel, AttachedConsumer> attached = new HashMap<>();

    private ChannelServer(ServerSocketChannel listener, Roster roster, Runnable afterTurn) throws IOException {
        this.listener = listener;
        this.selector = Selector.open();
        this.roster = roster;
        this.afterTurn = afterTurn;
        listener.register(selector, SelectionKey.OP_ACCEPT);
    }

    /**
     * Starts to listen, unless another agent does.
     *
     * @param afterTurn hears that the roster may have changed
     */
    public static ChannelServer start(AttachPoint point, Roster roster, Runnable afterTurn)
            throws AgentException, IOException {
        if (isServed(point))
            throw ErrorCode.FILE_IN_USE.exception(
                    "another agent serves the consumers of " + point.folder(), "stop that agent");
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            point.bind(listener);
            listener.configureBlocking(false);
            ChannelServer server = new ChannelServer(listener, roster, afterTurn);
            server.thread.start();
            return server;
        } catch (IOException e) {
            listener.close();
            throw new IOException(
                    "cannot create a socket for consumers in " + point.folder() + ": " + e.getMessage(), e);
        }
    }

    private static boolean isServed(AttachPoint point) {
        try (MessageChannel _ = point.connect()) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    public boolean isRunning() {
        return thread.isAlive();
    }

    private void run() {
        try (selector;
                listener) {
            while (!isClosed) {
                selector.select(TICK.toMillis());
                Supervisor.runOnce(this::turn);
                Thread.sleep(PAUSE);
            }
        } catch (IOException | InterruptedException e) {
            log.warn("the socket for consumers has failed: {}", e.toString());
        } finally {
            silent.forEach(MessageChannel::close);
            for (MessageChannel channel : List.copyOf(attached.keySet())) drop(channel, roster::hangUp);
        }
    }

    private void turn() {
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.attachment() instanceof MessageChannel channel) read(channel);
        }
        selector.selectedKeys().clear();
        accept();
        roster.tick();
        afterTurn.run();
    }

    private void accept() {
        try {
            for (int count = 0; count < ACCEPTS_PER_TURN; count++) {
                SocketChannel socket = listener.accept();
                if (socket == null) return;
                MessageChannel channel = new MessageChannel(socket);
                silent.add(channel);
                if (silent.size() > MAX_SILENT) silent.removeFirst().close();
                socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, channel);
            }
        } catch (IOException e) { // as when the process is out of descriptors; the next turn tries again
            log.debug("cannot accept a consumer: {}", e.getMessage());
        }
    }

    private void read(MessageChannel channel) {
        try {
            int count = 0;
            for (Message message = channel.read(); message != null; message = channel.read()) {
                if (++count > MAX_MESSAGES_PER_TURN) throw new ProtocolException("too many messages");
                if (message instanceof Message.Bye) {
                    drop(channel, roster::leave);
                    return;
                }
                receive(channel, message);
            }
        } catch (ProtocolException e) {
            channel.send(new Message.Refusal(String.valueOf(e.getMessage())));
            drop(channel, "the consumer broke the protocol (" + e.getMessage() + ")", /* mayReturn= */ false);
        } catch (IOException e) {
            drop(channel, "the consumer died", /* mayReturn= */ true);
        }
    }

    private void receive(MessageChannel channel, Message message) throws ProtocolException {
        AttachedConsumer consumer = attached.get(channel);
        if (consumer == null && message instanceof Message.Hello hello) {
            attached.put(channel, roster.connect(hello, channel::send));
            silent.remove(channel);
        } else if (consumer != null && message instanceof Message.Result result) {
            roster.answer(consumer, result);
        } else if (consumer != null && message instanceof Message.HealthReport report) {
            roster.report(consumer, report.health());
        } else {
            throw new ProtocolException("unexpected message");
        }
    }

    private void drop(MessageChannel channel, String cause, boolean mayReturn) {
        drop(channel, consumer -> roster.disconnect(consumer, cause, mayReturn));
    }

    private void drop(MessageChannel channel, Consumer<AttachedConsumer> tellRoster) {
        silent.remove(channel);
        AttachedConsumer consumer = attached.remove(channel);
        if (consumer != null) tellRoster.accept(consumer);
        channel.close();
    }

    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        Threads.awaitEnd(thread);
    }
}
