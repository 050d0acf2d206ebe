package dev.fileswarm.agent.tracker;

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

    /** Whether only an outage keeps the client from having a good token. */
    default boolean isDelayed() {
        return false;
    }
}
