package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.PeerInfo;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the operator may know about a member.
 *
 * @param invitation the id of its invitation; null if it joined an open tracker without one
 * @param site from its settings, or else from its invitation
 * @param reachable the result of the tracker's last attempt to connect to it; null if there was none
 */
@NullMarked
public record Member(
        PeerInfo peer,
        boolean banned,
        @Nullable String invitation,
        @Nullable String joinedFrom,
        @Nullable String site,
        @Nullable Long freeDiskBytes,
        @Nullable Boolean reachable) {}
