/**
 * The machines that each machine has blocked.
 *
 * <p>Must not know what a block hides.
 */
package dev.fileswarm.tracker.peer.block;
