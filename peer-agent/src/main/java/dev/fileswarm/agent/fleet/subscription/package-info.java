/**
 * Keeps folders at the versions that tags point to (docs/reference/rollouts.md). {@link dev.fileswarm.agent.fleet.subscription.Subscriptions}
 * is the entry point. A {@code TrackerSync} reads and verifies what the tracker assigns, one {@code Follower} for each
 * artifact downloads it and switches to it, and a {@code Reporter} tells the tracker how they stand.
 *
 * <p>Nothing from the tracker or a publisher becomes a command. Must not know the command line or the local API.
 */
@NullMarked
package dev.fileswarm.agent.fleet.subscription;

import org.jspecify.annotations.NullMarked;
