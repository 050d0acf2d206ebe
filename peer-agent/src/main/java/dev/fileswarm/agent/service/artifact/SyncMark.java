package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.service.download.TreeRequest;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What a version's signed attribute {@value TreeRequest#SYNC_ATTRIBUTE} says about its origin. */
@NullMarked
public enum SyncMark {
    /** The version does not come from a synced folder, so no sync has checked its deletions. */
    NONE,

    /** A sync has made the version, and has kept its deletions within the limits. The owner's agent may prune it. */
    AUTOMATIC,

    /** A person has pushed a synced folder by hand, which confirms all deletions up to this version. */
    CONFIRMED;

    private static final String CONFIRMED_VALUE = "confirmed";

    public static SyncMark in(Map<String, String> attributes) {
        String value = attributes.get(TreeRequest.SYNC_ATTRIBUTE);
        if (value == null) return NONE;
        return value.equals(CONFIRMED_VALUE) ? CONFIRMED : AUTOMATIC;
    }

    public Map<String, String> attributes() {
        if (this == NONE) return Map.of();
        return Map.of(TreeRequest.SYNC_ATTRIBUTE, this == CONFIRMED ? CONFIRMED_VALUE : "1");
    }
}
