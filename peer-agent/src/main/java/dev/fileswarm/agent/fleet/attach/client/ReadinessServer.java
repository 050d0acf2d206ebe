package dev.fileswarm.agent.fleet.attach.client;

import com.sun.net.httpserver.HttpServer;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;

/** Answers {@code GET /ready} with a bare status. It uses the JDK's server, which takes less memory than Jetty. */
public final class ReadinessServer implements AutoCloseable {
    private static final int NO_BODY = -1;

    private final HttpServer server;

    /** Listens on all addresses, since the kubelet probes a pod from outside. */
    public ReadinessServer(int port, BooleanSupplier isReady) throws AgentException {
        try {
            server = HttpServer.create(new InetSocketAddress(port), 0);
        } catch (IOException e) {
            throw ErrorCode.PORT_UNAVAILABLE.exception(
                    "cannot serve readiness on port " + port + ": " + e.getMessage(), "choose another --ready-port");
        }
        server.createContext("/ready", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(isReady.getAsBoolean() ? 200 : 503, NO_BODY);
            }
        });
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
