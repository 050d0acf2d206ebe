package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The artifacts that depend on a member's key, each as {@code owner/name}. */
@NullMarked
public interface ArtifactRoles {
    List<String> ownedBy(PeerInfo member);

    /** Those whose list of writers has the member. */
    List<String> writtenBy(PeerInfo member);
}
