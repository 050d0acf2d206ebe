package dev.fileswarm.protocol;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An optional part of the tracker's REST API. A tracker that does not list a feature rejects its fields and routes, and agents may be
 * upgraded first, so every new request field needs a feature. A released one is never removed, renamed or redefined.
 */
public enum TrackerFeature {
    /** A member can prove a writer key. */
    WRITER_KEYS,
    /** Registering and signing in take the agent's version. */
    AGENT_VERSION,
    /** Invitations, groups, the list of members, status reports and the audit log. */
    MEMBERS,
    /** The tracker lists a tag's recent moves. */
    TAG_MOVES,
    /** The tracker says which versions were removed. */
    REMOVED_VERSIONS,
    /** Rollouts obey the attributes {@code batch}, {@code canary-group} and {@code pause}, and can be promoted. */
    ROLLOUT_BATCHES,
    /** A subscriber's report takes the highest version number that it has verified. */
    HIGHEST_VERSION,
    /** A subscriber's report takes the counter of the last move that it has verified. */
    HIGHEST_COUNTER,
    /** Artifacts can have readers. */
    READERS,
    /** The owner can confirm the readers for all publishers. */
    CONFIRM_READERS,
    /** Agents report their connectivity, and closed ones are told which machines to connect to. */
    DIAL_BACK,
    /** Machines have sites, and a subscriber's report takes what came from other sites. */
    SITES,
    /** A subscriber's report takes the progress of local work. */
    STEPS,
    /** Subscriptions can be archives. */
    ARCHIVES,
    /** Subscriptions can be attachable, and their reports take {@code attachments}. */
    ATTACHABLE,
    /** A subscriber's report takes {@code blocked} and {@code confirmed}. */
    REPORT_FLAGS,
    /** A subscriber's report takes {@code health}, and rollouts obey it. */
    HEALTH,
    /** Rollouts obey the attribute {@code soak}. */
    SOAK,
    /** An owner's key can be replaced. */
    SUCCESSIONS,
    /** Versions have listings, and their paths can be searched. */
    LISTINGS,
    /** Searches of offers and paths take {@code extension}. */
    EXTENSION,
    /** A version can take a copy of another version's listing, until it gets its own. */
    LISTING_COPIES;

    /** What a tracker of this release lists. */
    public static final List<String> LISTED_NAMES =
            Stream.of(values()).map(TrackerFeature::listedName).toList();

    public String listedName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a tracker's list has this feature. The list is null from a tracker before 0.3.0. */
    public boolean isIn(@Nullable List<String> features) {
        return features != null && features.contains(listedName());
    }
}
