package dev.fileswarm.agent.peer.chat;

import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;

/** A private link that is open. */
public record PrivateLink(PeerName peer, Instant since, boolean byThem) {}
