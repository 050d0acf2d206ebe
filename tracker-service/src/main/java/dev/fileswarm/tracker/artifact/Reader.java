package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.Label;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a list of readers.
 *
 * @param name a member's name, or a group's after {@code @}
 * @param key the member's key when it was added, so that the next holder of the name inherits nothing; null for a group
 */
record Reader(String name, @Nullable String key) {
    static final String FORM = "@" + Label.FORM + "|" + PeerName.FORM;
    static final String RULE = "must be a member's name, or @ and a group's name in lower case";

    boolean isGroup() {
        return key == null;
    }

    boolean isNamed(String other) {
        return name.equalsIgnoreCase(other);
    }

    boolean admits(PeerInfo peer) {
        return key == null
                ? peer.groups().contains(name.substring(1))
                : isNamed(peer.name().value()) && key.equals(peer.key());
    }
}
