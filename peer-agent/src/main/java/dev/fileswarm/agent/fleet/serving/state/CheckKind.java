package dev.fileswarm.agent.fleet.serving.state;

/** The two checks of a server. */
public enum CheckKind {
    STARTUP("startup check"),
    HEALTH("check");

    private final String noun;

    CheckKind(String noun) {
        this.noun = noun;
    }

    String noun() {
        return noun;
    }
}
