package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentException;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Handler;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The server side of the local API: binds each {@link Endpoint} to the code that implements it. */
@NullMarked
public final class Routes {
    private final RoutesConfig http;
    private final Askers askers;

    Routes(RoutesConfig http, Askers askers) {
        this.http = http;
        this.askers = askers;
    }

    /** Implements an endpoint without a request body. */
    public interface Query<R> {
        R call() throws AgentException, IOException, InterruptedException;
    }

    /** Implements an endpoint with a request and a response. */
    public interface Operation<Q, R> {
        R call(Q request) throws AgentException, IOException, InterruptedException;
    }

    /** Implements an endpoint that only reports success. */
    public interface Action<Q> {
        void run(Q request) throws AgentException, IOException, InterruptedException;
    }

    /** Implements a streaming endpoint. The calling thread is interrupted when the client disconnects. */
    public interface StreamingOperation<Q, E, R> {
        R call(Q request, Consumer<E> events, OutputStream data)
                throws AgentException, IOException, InterruptedException;
    }

    public <R> void add(Endpoint<NoBody, R> endpoint, Query<R> query) {
        bind(endpoint, LocalCalls.answer(_ -> query.call()));
    }

    public <Q, R> void add(Endpoint<Q, R> endpoint, Operation<Q, R> operation) {
        bind(endpoint, LocalCalls.answer(context -> operation.call(LocalCalls.body(context, endpoint.request()))));
    }

    <Q> void addAction(Endpoint<Q, Boolean> endpoint, Action<Q> action) {
        add(endpoint, request -> {
            action.run(request);
            return true;
        });
    }

    public <Q, E, R> void addStreaming(Endpoint.Streaming<Q, E, R> streaming, StreamingOperation<Q, E, R> operation) {
        Endpoint<Q, R> endpoint = streaming.endpoint();
        bind(endpoint, context -> {
            Q request = LocalCalls.body(context, endpoint.request());
            LocalCalls.<E>answerLong(
                    context, askers, (events, writer) -> operation.call(request, events, writer.data()));
        });
    }

    /** The HTTP router, for routes that have no Java client. */
    public RoutesConfig http() {
        return http;
    }

    private void bind(Endpoint<?, ?> endpoint, Handler handler) {
        switch (endpoint.method()) {
            case GET -> http.get(endpoint.path(), handler);
            case POST -> http.post(endpoint.path(), handler);
        }
    }
}
