package dev.fileswarm.endtoend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Forwards plain HTTP to a tracker, and can close a connection in place of an answer, after the tracker has acted. */
final class LossyProxy implements AutoCloseable {
    private record Loss(Pattern request, Runnable meanwhile) {}

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicReference<Loss> next = new AtomicReference<>();
    private final URI tracker;

    LossyProxy(String trackerUrl) throws IOException {
        tracker = URI.create(trackerUrl);
        Thread.startVirtualThread(this::acceptAll);
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Loses the answer to the next request that starts like {@code METHOD /ROUTE}, a pattern. Runs the action first. */
    void loseAnswerTo(String request, Runnable meanwhile) {
        next.set(new Loss(Pattern.compile(request.replace(" /", " /api/v1/")), meanwhile));
    }

    boolean hasLostIt() {
        return next.get() == null;
    }

    private void acceptAll() {
        try {
            while (true) relay(server.accept(), new Socket(tracker.getHost(), tracker.getPort()));
        } catch (IOException e) {
            // the proxy is closed
        }
    }

    private void relay(Socket client, Socket upstream) {
        AtomicReference<Loss> due = new AtomicReference<>();
        Thread.startVirtualThread(() -> copyWhile(client, upstream, request -> {
            Loss loss = next.get();
            if (loss != null && loss.request().matcher(request).lookingAt()) due.set(next.getAndSet(null));
            return true;
        }));
        Thread.startVirtualThread(() -> copyWhile(upstream, client, _ -> {
            if (due.get() == null) return true;
            due.get().meanwhile().run();
            return false;
        }));
    }

    private static void copyWhile(Socket from, Socket to, Predicate<String> passes) {
        byte[] buffer = new byte[65_536];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            while (true) {
                int count = from.getInputStream().read(buffer);
                if (count < 0 || !passes.test(new String(buffer, 0, count, StandardCharsets.ISO_8859_1))) return;
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // the other direction has ended
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
