package dev.fileswarm.agent.fleet.metrics;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/** The HTTP server for {@link MetricsRoutes}. It has its own port, so that monitoring needs no access to data or commands. */
public final class MetricsServer implements AutoCloseable {
    private static final int MAX_THREADS = 6;
    private static final int MAX_CONNECTIONS = 64;

    /** Finds the metrics of the agent; empty while none runs. */
    public interface Source {
        Optional<AgentMetrics> find() throws AgentException, IOException;
    }

    private final Server server;
    private final String url;

    private MetricsServer(Server server, String url) {
        this.server = server;
        this.url = url;
    }

    /** Serves an agent, which is healthy while its home has {@code keyFile}. */
    public static MetricsServer start(InetSocketAddress address, AgentMetrics metrics, Path keyFile)
            throws AgentException {
        return listen(address, () -> Optional.of(metrics), null, () -> Files.exists(keyFile));
    }

    /** Serves a process that waits for its first tracker: it is healthy, but not ready. */
    public static MetricsServer startWithoutAgent(InetSocketAddress address) throws AgentException {
        return listen(address, Optional::empty, null, () -> true);
    }

    /** Serves a process that runs a server beside the agent. Its health and its readiness do not depend on that agent. */
    public static MetricsServer startBesideAgent(
            InetSocketAddress address, Source source, BooleanSupplier isServerReady) throws AgentException {
        return listen(address, source, isServerReady, () -> true);
    }

    private static MetricsServer listen(
            InetSocketAddress address, Source source, @Nullable BooleanSupplier isServerReady, BooleanSupplier hasHome)
            throws AgentException {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 1);
        threads.setName("metrics");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        Server server = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        String host = address.getAddress().getHostAddress();
        connector.setHost(host);
        connector.setPort(address.getPort());
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
        server.setHandler(new MetricsRoutes(
                source, isServerReady, hasHome, address.getAddress().isLoopbackAddress()));
        try {
            connector.open();
        } catch (IOException e) {
            throw ErrorCode.PORT_UNAVAILABLE.exception(
                    "cannot serve metrics on " + host + " port " + address.getPort() + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    isServerReady != null
                            ? "choose another --ready-port"
                            : "choose another with \"metrics-port\" and \"metrics-bind\" in config.toml");
        }
        LifeCycle.start(server);
        return new MetricsServer(
                server, "http://" + HostPort.normalizeHost(host) + ":" + connector.getLocalPort() + "/metrics");
    }

    public String url() {
        return url;
    }

    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted(); // Jetty fails to stop on an interrupted thread
        try {
            LifeCycle.stop(server);
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
