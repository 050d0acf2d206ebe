package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;

/** Whoever signs in again by itself, and so keeps a client's token good. */
@FunctionalInterface
public interface TokenRenewal {
    TokenRenewal NONE = ended -> false;

    /**
     * Waits for the token that follows one that has ended.
     *
     * @param ended null where a call was made before there was any
     * @return whether there is another now
     */
    boolean await(String ended);

    /** Fails with the cause if only an outage or a pending upgrade keeps the client from having a good token. */
    default void failIfDelayed(TrackerAddress tracker) throws TrackerException {}
}
