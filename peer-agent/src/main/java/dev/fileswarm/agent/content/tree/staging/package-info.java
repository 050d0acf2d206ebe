/**
 * Writes a tree to the receiver's disk: into a staging folder beside the target, and from there to the target in one
 * rename.
 *
 * <p>The index is untrusted. Nothing here reads, writes or deletes outside the target and its staging folder, and no link
 * is followed. Knows nothing of peers, jobs or the tracker.
 */
@NullMarked
package dev.fileswarm.agent.content.tree.staging;

import org.jspecify.annotations.NullMarked;
