package dev.fileswarm.agent.gateway;

import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;

/** Answers the GET and HEAD requests for some paths, after the access check. Each call has a virtual thread of its own. */
@FunctionalInterface
public interface Route {
    /**
     * Answers a request, or returns false, having set nothing, if the path is not this route's.
     *
     * @throws AgentException to answer with its text, and a status that follows from its kind
     */
    boolean handle(Exchange exchange) throws AgentException, IOException, InterruptedException;
}
