package dev.fileswarm.agent.tracker.offer;

import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;

/** A peer that fetches a content, and may hold nothing of it yet. */
public record Fetcher(PeerName name, PeerKey key, List<PeerEndpoint> addresses) {}
