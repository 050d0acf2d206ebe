package dev.fileswarm.agent.tracker.machine;

import dev.fileswarm.agent.tracker.http.Required;
import org.jspecify.annotations.NullMarked;

/** How much this member uses of one of the tracker's quotas. */
@NullMarked
public record Quota(String name, long used, long limit) {
    public static final String HOLDINGS = "holdings-per-peer";
    public static final String OFFERS = "offers-per-peer";
    public static final String VERSIONS = "versions-per-peer";
    public static final String ARTIFACTS = "artifacts-per-peer";

    private static final int NEAR_PERCENT = 80;

    public Quota {
        Required.field("name", name);
    }

    public boolean isNear() {
        return used >= nearLimit();
    }

    /** The use from which on a user is warned. */
    public long nearLimit() {
        return Math.ceilDiv(limit * NEAR_PERCENT, 100);
    }

    public Quota withUsed(long count) {
        return new Quota(name, count, limit);
    }

    public String describe() {
        return "this machine uses " + used + " of " + limit + " in the tracker's quota " + name;
    }
}
