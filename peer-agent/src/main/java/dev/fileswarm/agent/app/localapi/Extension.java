package dev.fileswarm.agent.app.localapi;

import org.jspecify.annotations.NullMarked;

/** Routes that share the local API's server, with clients that hold tokens of their own. Implementations are thread-safe. */
@NullMarked
public interface Extension {
    void addRoutes(Routes routes);

    /** Whether a path below {@code /api/} may be requested without a token. */
    boolean isPublic(String path);

    /** Whether this extension issued the token. */
    boolean accepts(String token);

    /** Whether the tokens of this extension grant access to a path below {@code /api/}. */
    boolean permits(String path);

    /** Whether a client is active, so that the agent must keep running. */
    boolean isInUse();
}
