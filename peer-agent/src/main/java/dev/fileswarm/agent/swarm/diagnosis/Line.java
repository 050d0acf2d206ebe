package dev.fileswarm.agent.swarm.diagnosis;

/**
 * What comes to this agent from all peers.
 *
 * @param limitBytesPerSecond 0 for no limit
 * @param isOverdrawn whether more came than the limit allows, so that nothing is taken in for a while
 */
public record Line(long limitBytesPerSecond, long bytesPerSecond, boolean isOverdrawn) {}
