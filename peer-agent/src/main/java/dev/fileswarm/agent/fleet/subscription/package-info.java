/**
 * Keeps folders at the versions that tags point to (docs/reference/subscriptions.md). {@link dev.fileswarm.agent.fleet.subscription.Subscriptions}
 * changes their list, and {@code SubscriptionStatuses} describes them.
 * A {@code TrackerSync} reads and verifies what the tracker assigns, and a {@code Reporter} tells the tracker how
 * the workers stand. Each artifact has one worker, from {@code follow} or {@code archive}. A follower takes its decisions from
 * {@code state}, and both kinds keep their versions through {@code folder}.
 *
 * <p>Nothing from the tracker or a publisher becomes a command. Must not know the command line or the local API.
 */
@NullMarked
package dev.fileswarm.agent.fleet.subscription;

import org.jspecify.annotations.NullMarked;
