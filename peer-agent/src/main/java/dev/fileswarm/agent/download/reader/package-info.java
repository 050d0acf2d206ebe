/**
 * Reads ranges of contents for mounts, the gateway and streams: from what the agent holds, else from a bounded cache of chunks, which is filled
 * from the swarm on demand and seeded. Start reading at {@code ContentReader}, and then {@code RangeReader} and {@code ChunkCache}.
 *
 * <p>Must not know HTTP, names or trees.
 */
@org.jspecify.annotations.NullMarked
package dev.fileswarm.agent.download.reader;
