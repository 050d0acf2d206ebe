package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.cli.process.CommandFailure;

/** Which ports a peer may listen on. */
public final class Ports {
    static final int MIN = 1_024;
    static final int MAX = 65_535;
    public static final String RULE = "a number from " + MIN + " to " + MAX;

    private Ports() {}

    public static boolean isAllowed(int port) {
        return port >= MIN && port <= MAX;
    }

    /** Refuses a port given on the command line that is outside the allowed range; null is no port and passes. */
    public static void require(String option, Integer port) {
        if (port != null && !isAllowed(port)) {
            throw CommandFailure.usage("invalid port " + port + " for " + option, "use " + RULE);
        }
    }
}
