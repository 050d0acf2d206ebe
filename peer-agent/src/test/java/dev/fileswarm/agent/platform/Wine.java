package dev.fileswarm.agent.platform;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** For tests that should pass on Windows, and that Wine cannot run. */
public final class Wine {
    private Wine() {}

    public static void skip(String reason) {
        assumeFalse(System.getenv().containsKey("WINECONFIGDIR"), "Wine " + reason);
    }
}
