package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;

/** Answers the GET and HEAD requests for some paths, after the access check. Each call has a virtual thread of its own. */
@FunctionalInterface
public interface Route {
    /**
     * Answers a request, or returns false, having set nothing, if the path is not this route's.
     *
     * @throws AgentException to answer with its text, and a status that follows from its kind
     */
    boolean handle(Exchange exchange) throws AgentException, IOException, InterruptedException;

    /** Whether this route also answers POST at a path, because its clients send a read-only query in the body. */
    default boolean takesPostedQuery(List<String> path) {
        return false;
    }
}
