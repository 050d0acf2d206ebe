/**
 * Encodes blocks against a <em>base</em>: another content that both ends of a link have, usually the previous version.
 *
 * <p>Knows nothing of links, trees, scopes or the time. Decoded blocks are not verified here.
 */
@org.jspecify.annotations.NullMarked
package dev.fileswarm.agent.peer.delta;
