/** Connects a subscriber's state machine with its folder, hooks and consumers. Rules belong in that machine. Must not know archives. */
@NullMarked
package dev.fileswarm.agent.fleet.subscription.follow;

import org.jspecify.annotations.NullMarked;
