package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.PrivateText;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;

/** Hears what happens to a pool's links, for people and logs. Called on links' threads; must not block. */
public interface PoolListener {
    /** Hears nothing. */
    PoolListener NONE = new PoolListener() {};

    default void linkOpened(RemotePeer peer, boolean isDialled) {}

    default void linkClosed(RemotePeer peer, CloseReason reason, String why) {}

    /** This machine has left the network that links went over, which are lost now. */
    default void networkLeft() {}

    /** A linked peer wants to know what is held of the content here, to fetch it. */
    default void followed(RemotePeer peer, ContentId content) {}

    default void uploadStarted(PeerName peer, ContentId content) {}

    /** @param why as a sentence goes on after "ends", for people */
    default void uploadFinished(PeerName peer, ContentId content, Carried carried, Duration took, String why) {}

    /** A peer asked for something and does not get it. Not told again for a while. */
    default void uploadRefused(PeerName peer, ContentId content, RefuseReason reason) {}

    /** A linked peer said something privately. Called by the link's reader; nothing more is read from it meanwhile. */
    default void toldPrivately(RemotePeer peer, PrivateText said) {}
}
