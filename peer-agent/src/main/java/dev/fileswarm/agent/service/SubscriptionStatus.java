package dev.fileswarm.agent.service;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How one artifact of a subscription stands.
 *
 * @param configured whether the subscription comes from {@code config.toml}
 * @param artifact with its owner and tag; the subscription's own pattern while a wildcard covers nothing
 * @param folder the folder that holds {@code current}
 * @param liveVersion what {@code current} points to; null for nothing
 * @param wantedVersion what the tag points to; null while that is unknown
 */
@NullMarked
public record SubscriptionStatus(
        Subscription subscription,
        boolean configured,
        String artifact,
        String folder,
        @Nullable Long liveVersion,
        @Nullable Long wantedVersion,
        SubscriberProgress progress) {}
