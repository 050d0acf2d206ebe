package dev.fileswarm.agent.fleet.attach.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.attach.channel.MessageChannel;
import dev.fileswarm.protocol.rollout.Health;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stays connected to the folder's agent through its restarts, and keeps its newest request. Thread-safe. */
final class AgentConnection implements AutoCloseable {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    private final AttachPoint point;
    private final Supplier<Message.Hello> hello;
    private final Runnable onRequest;
    private final Attacher.Listener listener;
    private final ChangeSignal requests = new ChangeSignal();
    private final Thread thread = Supervisor.unstarted("agent connection", this::run);

    @GuardedBy("this")
    private @Nullable MessageChannel channel;

    /** The unanswered request of that channel. */
    @GuardedBy("this")
    private Message.@Nullable Request request;

    @GuardedBy("this")
    private @Nullable Health health;

    private volatile boolean isClosed;

    // Used by the connection's thread only.

    private String lastWarning = "";
    private boolean announcesReconnection;

    AgentConnection(AttachPoint point, Supplier<Message.Hello> hello, Runnable onRequest, Attacher.Listener listener) {
        this.point = point;
        this.hello = hello;
        this.onRequest = onRequest;
        this.listener = listener;
    }

    void start() {
        thread.start();
    }

    private void run() throws InterruptedException {
        while (!isClosed) {
            converse();
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /** Serves one connection. */
    private void converse() {
        try (MessageChannel opened = point.connect()) {
            greet(opened);
            if (announcesReconnection) listener.reconnected(point.folder());
            announcesReconnection = false;
            while (true) {
                switch (opened.read()) {
                    case Message.Request next -> set(opened, next);
                    case Message.Refusal refusal -> throw new ProtocolException(Printable.excerpt(refusal.reason()));
                    case null, default -> throw new ProtocolException("unexpected message");
                }
            }
        } catch (EOFException e) {
            lastWarning = "";
        } catch (IOException e) {
            warnOnce(e);
        } finally {
            set(null, null);
        }
    }

    private synchronized void greet(MessageChannel opened) {
        opened.send(hello.get());
        set(opened, null);
        report(health);
    }

    /** Tells this agent and every later one. */
    synchronized void report(@Nullable Health next) {
        health = next;
        if (channel != null && next != null) sendUninterruptibly(channel, new Message.HealthReport(next));
    }

    private void warnOnce(IOException cause) {
        String warning = "not connected to the agent of " + point.folder() + " (" + cause.getMessage() + ")";
        if (isClosed || warning.equals(lastWarning)) return;
        listener.warn(warning + "; keeping this version, and retrying");
        lastWarning = warning;
        // An agent that refuses this consumer still accepts its connections.
        announcesReconnection = !(cause instanceof ProtocolException);
    }

    private synchronized void set(@Nullable MessageChannel newChannel, Message.@Nullable Request newRequest) {
        channel = newChannel;
        request = newRequest;
        if (newRequest == null) return;
        requests.signal();
        onRequest.run();
    }

    synchronized Optional<Message.Request> request() {
        return Optional.ofNullable(request);
    }

    Optional<Message.Request> awaitRequest(Duration timeout) throws InterruptedException {
        long seen = requests.count();
        if (request().isEmpty()) requests.await(seen, timeout);
        return request();
    }

    /** Answers the newest request if it is for this version. It may come from a later agent than the one that started the hook. */
    synchronized void answer(long version, Optional<String> problem) {
        if (channel == null || request == null || request.version() != version) return;
        sendUninterruptibly(channel, new Message.Result(request.id(), problem.orElse(null)));
        request = null;
    }

    /** A consumer is stopped by an interrupt. During a write, that would close the socket before the {@code bye}. */
    private static void sendUninterruptibly(MessageChannel channel, Message message) {
        CompletableFuture.runAsync(() -> channel.send(message), Thread::startVirtualThread)
                .join();
    }

    @Override
    public void close() {
        isClosed = true;
        synchronized (this) {
            if (channel != null) sendUninterruptibly(channel, new Message.Bye());
        }
        thread.interrupt();
        Threads.awaitEnd(thread);
    }
}
