package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * The gateway's HTTP server. It runs each request on a virtual thread, so a route may block while it waits for the swarm.
 *
 * <p>{@link Dispatcher} first asks {@link AccessControl}, which admits a request by a guest's link, by the token, or because the settings
 * need no token. The request then goes to the first {@link Route} that takes it: the uploads, {@link FilesRoute}, {@link ArtifactsRoute},
 * or another that the caller has passed. Routes rely on that check, and only the route for uploads accepts files.
 *
 * <p>A failure before the response has begun becomes an HTTP error. A later failure breaks the connection without ending the body, so that
 * a client cannot mistake a part of a file for the whole. Connections beyond the limit wait, and idle ones are closed.
 */
public final class GatewayServer implements AutoCloseable {
    private static final int ACCEPT_QUEUE = 1_024;

    /** Room for a path of 4,095 bytes, all percent-encoded. */
    private static final int HEADER_BYTES = 16 << 10;

    /** The largest buffer that Jetty pools. An upload takes a read and a write for each. */
    private static final int INPUT_BYTES = 64 << 10;

    private final Server server;
    private final Dispatcher dispatcher;
    private final int port;
    private final Map<Integer, Long> requests;

    private GatewayServer(Server server, Dispatcher dispatcher, int port, Map<Integer, Long> requests) {
        this.server = server;
        this.dispatcher = dispatcher;
        this.port = port;
        this.requests = requests;
    }

    /** Starts listening. A request goes to the first route that takes it. */
    public static GatewayServer start(
            GatewaySettings settings, String token, GuestLinks links, List<Route> routes, Route uploads)
            throws AgentException {
        QueuedThreadPool threads = new QueuedThreadPool(16, 2);
        threads.setName("gateway");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setVirtualThreadsExecutor(VirtualThreads.getNamedVirtualThreadsExecutor("gateway-request"));
        Server server = new Server(threads);
        ServerConnector connector = connector(server, settings);
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(settings.bounds().connections(), server));
        Dispatcher dispatcher =
                new Dispatcher(new AccessControl(settings, token, links), links, settings.url(), routes, uploads);
        server.setHandler(dispatcher);
        Map<Integer, Long> requests = new ConcurrentHashMap<>();
        server.setRequestLog((_, response) -> requests.merge(response.getStatus(), 1L, Long::sum));
        try {
            connector.open();
        } catch (IOException e) {
            throw ErrorCode.PORT_UNAVAILABLE.exception(
                    "the gateway cannot listen on " + settings.bind().getHostAddress() + " port " + settings.port()
                            + ": " + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    "choose another with --port and --bind, or with \"gateway-port\" and \"gateway-bind\" in config.toml");
        }
        LifeCycle.start(server);
        return new GatewayServer(server, dispatcher, connector.getLocalPort(), requests);
    }

    private static ServerConnector connector(Server server, GatewaySettings settings) throws AgentException {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setInputBufferSize(INPUT_BYTES);
        http.setRequestHeaderSize(HEADER_BYTES);
        http.setIdleTimeout(settings.bounds().requestIdleTimeout().toMillis());
        // Names may contain "%", ";" and "\". Exchange parses the raw path.
        http.setUriCompliance(UriCompliance.UNSAFE);
        SslContextFactory.Server tls = null;
        if (settings.tls() != null) {
            tls = new SslContextFactory.Server();
            tls.setSslContext(settings.tls().load());
            http.addCustomizer(new SecureRequestCustomizer(/* sniHostCheck= */ false));
        }
        ServerConnector connector = new ServerConnector(
                server, 1, 1, AbstractConnectionFactory.getFactories(tls, new HttpConnectionFactory(http)));
        connector.setHost(settings.bind().getHostAddress());
        connector.setPort(settings.port());
        connector.setAcceptQueueSize(ACCEPT_QUEUE);
        connector.setIdleTimeout(settings.bounds().idleTimeout().toMillis());
        return connector;
    }

    public int port() {
        return port;
    }

    /** Whether the gateway is still answering an authorized request. */
    public boolean isAnswering() {
        return dispatcher.isAnswering();
    }

    /** The number of finished requests, by HTTP status. */
    public Map<Integer, Long> requests() {
        return Map.copyOf(requests);
    }

    /** Breaks the open connections. */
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
