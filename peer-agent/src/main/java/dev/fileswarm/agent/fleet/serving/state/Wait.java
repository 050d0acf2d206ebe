package dev.fileswarm.agent.fleet.serving.state;

/** How a switch treats a server that has yet to answer. */
public enum Wait {
    /** Does not wait, since there is no version to go back to. Health tells the outcome. */
    NONE,
    /** Rejects the version if its check does not pass. */
    STRICT,
    /** Waits as long, but then leaves its own server running, since no better version exists. */
    LENIENT;

    public static Wait of(boolean leavesVersion, boolean goesBack) {
        if (!leavesVersion) return NONE;
        return goesBack ? LENIENT : STRICT;
    }
}
