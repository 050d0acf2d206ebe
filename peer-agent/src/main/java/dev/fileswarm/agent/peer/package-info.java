/**
 * The layer of the data protocol: sockets, frames, sessions, links, piece picking and deltas.
 *
 * <p>Must not know how content is stored, or the tracker.
 */
@NullMarked
package dev.fileswarm.agent.peer;

import org.jspecify.annotations.NullMarked;
