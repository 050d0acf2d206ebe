/**
 * Offered and downloaded files as providers of the library, and the watching of shared folders. Start reading at {@code SharedFiles}.
 *
 * <p>Knows no socket and no tracker.
 */
package dev.fileswarm.agent.swarm.serve;
