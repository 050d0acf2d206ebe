package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.app.localapi.LocalCalls;
import dev.fileswarm.agent.app.localapi.Routes;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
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

    interface Query {
        Object call() throws AgentException, IOException, InterruptedException;
    }

    interface Operation<Q> {
        Object call(Q request) throws AgentException, IOException, InterruptedException;
    }

    interface Action<Q> {
        void run(Q request) throws AgentException, IOException, InterruptedException;
    }

    /** Adds a GET route. */
    void query(String name, Query query) {
        routes.http().get(open(name), LocalCalls.answer(_ -> query.call()));
    }

    /** Adds a POST route with a JSON request and response. */
    <Q> void call(String name, Class<Q> request, Operation<Q> operation) {
        routes.http().post(open(name), LocalCalls.answer(context -> operation.call(LocalCalls.body(context, request))));
    }

    /** Adds a POST route that only reports success. */
    <Q> void action(String name, Class<Q> request, Action<Q> action) {
        call(name, request, body -> {
            action.run(body);
            return true;
        });
    }

    /** Adds a POST route that sends progress events, and is cancelled when the page disconnects. */
    <Q> void stream(String name, Class<Q> request, Routes.StreamingOperation<Q> operation) {
        routes.addStreaming(open(name), request, operation);
    }

    private String open(String name) {
        String path = "/api/page/" + name;
        paths.add(path);
        return path;
    }
}
