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
    CONFIRMED,

    /** A sync has replaced entries that it could not get. A member that has such an entry publishes it again. */
    UNSEEN,

    /** A sync has removed entries because an ignore file names them. Every member keeps its files of them. */
    IGNORED;

    private static final String CONFIRMED_VALUE = "confirmed";
    private static final String UNSEEN_VALUE = "unseen";
    private static final String IGNORED_VALUE = "ignored";

    public static SyncMark in(Map<String, String> attributes) {
        String value = attributes.get(TreeRequest.SYNC_ATTRIBUTE);
        return switch (value) {
            case null -> NONE;
            case CONFIRMED_VALUE -> CONFIRMED;
            case UNSEEN_VALUE -> UNSEEN;
            case IGNORED_VALUE -> IGNORED;
            default -> AUTOMATIC;
        };
    }

    public Map<String, String> attributes() {
        return switch (this) {
            case NONE -> Map.of();
            case AUTOMATIC -> Map.of(TreeRequest.SYNC_ATTRIBUTE, "1");
            case CONFIRMED -> Map.of(TreeRequest.SYNC_ATTRIBUTE, CONFIRMED_VALUE);
            case UNSEEN -> Map.of(TreeRequest.SYNC_ATTRIBUTE, UNSEEN_VALUE);
            case IGNORED -> Map.of(TreeRequest.SYNC_ATTRIBUTE, IGNORED_VALUE);
        };
    }
}
