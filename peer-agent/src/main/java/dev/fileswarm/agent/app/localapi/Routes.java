package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Handler;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The routes of the local API's server. */
@NullMarked
public final class Routes {
    /** Every path below this prefix needs a token, unless an extension exempts it. */
    static final String PREFIX = "/api/";

    private final RoutesConfig http;
    private final Askers askers = new Askers();
    private final ServiceRoutes services;

    Routes(RoutesConfig http, List<Extension> extensions) {
        this.http = http;
        this.services = new ServiceRoutes(
                this, () -> askers.areThere() || extensions.stream().anyMatch(Extension::isInUse));
    }

    /** Implements a streaming route. The calling thread is interrupted when the client disconnects. */
    public interface StreamingOperation<Q> {
        Object call(Q request, Consumer<AgentEvent> events, OutputStream data)
                throws AgentException, IOException, InterruptedException;
    }

    /** Serves a public interface, which {@link LocalApiClient#service} then calls. */
    public <S> void serve(Class<S> type, S service) {
        services.serve(type, service);
    }

    /** Adds a streaming route that has no Java client. */
    public <Q> void addStreaming(String path, Class<Q> type, StreamingOperation<Q> operation) {
        http.post(path, context -> {
            Q request = LocalCalls.body(context, type);
            LocalCalls.answerLong(
                    context, askers, (events, writer) -> operation.call(request, events::accept, writer.data()));
        });
    }

    /** The HTTP router, for routes that have no Java client. */
    public RoutesConfig http() {
        return http;
    }

    Askers askers() {
        return askers;
    }

    void add(Call.Route route, Handler handler) {
        if (route.verb().equals("GET")) http.get(PREFIX + route.name(), handler);
        else http.post(PREFIX + route.name(), handler);
    }
}
