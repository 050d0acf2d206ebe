package dev.fileswarm.agent.app.daemon;

/**
 * Which port an agent listens on, and which one others are told.
 *
 * @param first the first port to try; 0, with last 0, for any free one
 * @param forwarded the port from which a router or firewall forwards to that one; 0 where none does
 */
public record PortSettings(int first, int last, int forwarded) {
    public static final PortSettings ANY_FREE = new PortSettings(0, 0, 0);

    /** @param open the port that the agent listens on; 0 for none */
    int reachedAt(int open) {
        return open == 0 || forwarded == 0 ? open : forwarded;
    }
}
