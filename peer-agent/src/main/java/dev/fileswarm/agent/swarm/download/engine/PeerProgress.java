package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.protocol.name.PeerName;

/**
 * One peer's part in a download.
 *
 * @param bytes what it gave that was not there before and not bad
 * @param bytesPerSecond smoothed
 */
public record PeerProgress(PeerName peer, long bytes, long bytesPerSecond, boolean isLinked) {}
