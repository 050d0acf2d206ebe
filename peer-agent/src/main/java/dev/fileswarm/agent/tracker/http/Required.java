package dev.fileswarm.agent.tracker.http;

/** Refuses answers that lack what every tracker sends. */
public final class Required {
    private Required() {}

    public static void field(String name, Object value) {
        if (value == null) throw new IllegalArgumentException("\"" + name + "\" is missing");
    }
}
