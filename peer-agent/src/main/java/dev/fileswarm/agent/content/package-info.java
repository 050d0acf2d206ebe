/**
 * The layer of bytes on disk: hashes, partial files, the catalogue, and the format, scanning and staging of trees.
 *
 * <p>Must not know the network or the tracker.
 */
@NullMarked
package dev.fileswarm.agent.content;

import org.jspecify.annotations.NullMarked;
