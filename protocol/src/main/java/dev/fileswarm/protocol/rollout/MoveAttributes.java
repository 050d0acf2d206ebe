package dev.fileswarm.protocol.rollout;

import java.time.Duration;

/** The keys of a tag move's signed attributes that say how it is rolled out (docs/internals/artifacts.md). */
public final class MoveAttributes {
    public static final String CANARY = "canary";
    public static final String CANARY_GROUP = "canary-group";
    public static final String TOGETHER = "together";
    public static final String BATCH = "batch";
    public static final String PAUSE = "pause";
    public static final String SOAK = "soak";
    public static final Duration MAX_SOAK = Duration.ofDays(30);

    /** The tag's last good version before this move. */
    public static final String PREVIOUS = "previous";

    /** Marks a rollback. Publishers before 0.5.0 set it only with a strategy. */
    public static final String ROLLBACK = "rollback";

    private MoveAttributes() {}
}
