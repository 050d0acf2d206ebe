package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The client side of the local API: calls an {@link Endpoint} of the agent that runs in another process. */
@NullMarked
public final class LocalApiClient {
    private static final StreamFormat.Events<AgentEvent> NO_EVENTS =
            new StreamFormat.Events<>(AgentEvent.class, _ -> {});
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /** How an agent answers what there is only in another version. */
    private static final Set<Integer> NOT_KNOWN = Set.of(
            HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_BAD_METHOD);

    private final LocalApiAddress address;
    private final Duration readTimeout;

    /** A client whose calls may take any time. */
    public LocalApiClient(LocalApiAddress address) {
        this(address, Duration.ZERO);
    }

    /** A client whose calls fail with a {@link SocketTimeoutException} if the agent is silent for the timeout. */
    public LocalApiClient(LocalApiAddress address, Duration readTimeout) {
        this.address = address;
        this.readTimeout = readTimeout;
    }

    /** The whole API as the interface that an agent in this process has too. */
    public AgentService agent() {
        return new AgentApi(this);
    }

    public <R> R call(Endpoint<NoBody, R> endpoint) throws AgentException, IOException {
        return call(endpoint, NoBody.INSTANCE);
    }

    <Q, R> R call(Endpoint<Q, R> endpoint, Q request) throws AgentException, IOException {
        return exchange(endpoint, request, NO_EVENTS, null);
    }

    <Q, E, R> R stream(Endpoint.Streaming<Q, E, R> streaming, Q request, Consumer<E> events)
            throws AgentException, IOException {
        return stream(streaming, request, events, null);
    }

    /** @param data receives the raw bytes; null if the endpoint sends none */
    <Q, E, R> R stream(
            Endpoint.Streaming<Q, E, R> streaming, Q request, Consumer<E> events, @Nullable OutputStream data)
            throws AgentException, IOException {
        return exchange(streaming.endpoint(), request, new StreamFormat.Events<>(streaming.event(), events), data);
    }

    private <Q, R> R exchange(
            Endpoint<Q, R> endpoint, Q request, StreamFormat.Events<?> events, @Nullable OutputStream data)
            throws AgentException, IOException {
        URI uri = URI.create(address.origin() + endpoint.path());
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(endpoint.method().name());
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
        connection.setRequestProperty("Authorization", "Bearer " + address.token());
        try {
            if (endpoint.method() == Endpoint.Method.POST) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "application/json");
                Object body = request instanceof NoBody ? null : request;
                connection.getOutputStream().write(StreamFormat.JSON.writeValueAsBytes(body));
            }
            int status = statusOf(connection);
            if (NOT_KNOWN.contains(status)) throw StreamFormat.otherVersion("it does not know " + endpoint.name());
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException("the running agent refused: status " + status);
            }
            try (DataInputStream in = new DataInputStream(new BufferedInputStream(connection.getInputStream()))) {
                return StreamFormat.read(in, endpoint.response(), events, data);
            }
        } finally {
            connection.disconnect();
        }
    }

    /** The agent may have ended since it took the request; whether it took it at all, connecting has told. */
    private static int statusOf(HttpURLConnection connection) throws IOException {
        try {
            return connection.getResponseCode();
        } catch (ConnectException | SocketTimeoutException e) {
            throw e;
        } catch (IOException e) { // a request that could not be written whole is a plain one
            throw new AgentEndedException("the agent exited before it answered; see its log", e);
        }
    }
}
