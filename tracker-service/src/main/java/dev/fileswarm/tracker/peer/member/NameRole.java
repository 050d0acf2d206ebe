package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.PeerInfo;
import org.jspecify.annotations.NullMarked;

/** A role in which other machines rely on a member's name. No machine can take over the name of a member that has one. */
@NullMarked
public interface NameRole {
    boolean isHeldBy(PeerInfo member);

    /** Continues "a machine that". */
    String description();
}
