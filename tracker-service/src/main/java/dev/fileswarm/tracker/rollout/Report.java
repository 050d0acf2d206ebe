package dev.fileswarm.tracker.rollout;

import org.jspecify.annotations.Nullable;

/**
 * What a subscriber last said about one tag.
 *
 * @param counter the tag move that the state refers to
 * @param attempt the attempt that a failure refers to
 * @param highestVersion the highest version number that the subscriber has verified
 * @param bytesImported what came from other sites
 */
record Report(
        long counter,
        int attempt,
        SubscriberState state,
        @Nullable Long liveVersion,
        @Nullable Long bytesDone,
        @Nullable Long bytesTotal,
        @Nullable Long bytesPerSecond,
        @Nullable Long bytesReceived,
        @Nullable String reason,
        @Nullable Long highestVersion,
        @Nullable Long bytesImported,
        @Nullable Step step,
        @Nullable Attachments attachments) {

    /** The report of a subscriber that has said nothing about a rollout yet. */
    static Report waiting(RolloutDocument rollout, @Nullable Long liveVersion) {
        return new Report(
                rollout.counter(),
                rollout.attempt(),
                SubscriberState.WAITING,
                liveVersion,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** A failure that the tracker has determined itself. */
    static Report failed(RolloutDocument rollout, @Nullable Long liveVersion, String reason) {
        return new Report(
                rollout.counter(),
                rollout.attempt(),
                SubscriberState.FAILED,
                liveVersion,
                null,
                null,
                null,
                null,
                reason,
                null,
                null,
                null,
                null);
    }

    /** What the report means for a rollout. One about another move, or a failure in another attempt, counts as waiting. */
    Report in(RolloutDocument rollout) {
        boolean isOutdated =
                counter != rollout.counter() || (state == SubscriberState.FAILED && attempt != rollout.attempt());
        return isOutdated ? waiting(rollout, liveVersion) : this;
    }

    boolean hasSameState(Report other) {
        return counter == other.counter && attempt == other.attempt && state == other.state;
    }
}
