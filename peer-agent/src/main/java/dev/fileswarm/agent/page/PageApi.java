package dev.fileswarm.agent.page;

import dev.fileswarm.agent.localapi.Endpoint;
import dev.fileswarm.agent.localapi.Routes;
import dev.fileswarm.agent.service.AgentEvent;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The routes that a page's session may call, all below {@code /api/page/}. The rest of the local API is closed to a session,
 * so a new route for commands is never open to the browser by accident.
 */
@NullMarked
final class PageApi {
    private final Routes routes;
    private final Set<String> paths;

    /** @param paths collects the path of each route that is added */
    PageApi(Routes routes, Set<String> paths) {
        this.routes = routes;
        this.paths = paths;
    }

    /** Adds a GET route. */
    void query(String name, Routes.Query<Object> query) {
        routes.add(open(Endpoint.get("page/" + name)), query);
    }

    /** Adds a POST route with a JSON request and response. */
    <Q> void call(String name, Class<Q> request, Routes.Operation<Q, Object> operation) {
        routes.add(open(Endpoint.post("page/" + name, request)), operation);
    }

    /** Adds a POST route that only reports success. */
    <Q> void action(String name, Class<Q> request, Routes.Action<Q> action) {
        call(name, request, body -> {
            action.run(body);
            return true;
        });
    }

    /** Adds a POST route that sends progress events, and is cancelled when the page disconnects. */
    <Q> void stream(String name, Class<Q> request, Routes.StreamingOperation<Q, AgentEvent, Object> operation) {
        routes.addStreaming(open(Endpoint.post("page/" + name, request)).streaming(AgentEvent.class), operation);
    }

    private <Q> Endpoint<Q, Object> open(Endpoint<Q, Boolean> endpoint) {
        paths.add(endpoint.path());
        return endpoint.returning(Object.class);
    }
}
