package dev.fileswarm.agent.artifact;

/** Which version a tag resolves to during its rollout. While the rollout is halted, each reading gives the last good version. */
public enum TagReading {
    /** The version that is being rolled out, which the next push builds on. */
    NEWEST,
    /** The default: the last good version while subscribers try the new one. Without either of them, the new one. */
    FOR_READERS,
    /** The last good version, until the new one is released. */
    RELEASED;

    /** The reading of a download or a gateway, with or without the option {@code --released}. */
    public static TagReading of(boolean requiresRelease) {
        return requiresRelease ? RELEASED : FOR_READERS;
    }
}
