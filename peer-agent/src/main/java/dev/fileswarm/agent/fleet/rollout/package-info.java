/**
 * Watches rollouts, in the agent or, where that cannot be used, in a command's process.
 *
 * <p>Only reads from the tracker. Must not know signatures, the subscribers' folders or how a command prints.
 */
@NullMarked
package dev.fileswarm.agent.fleet.rollout;

import org.jspecify.annotations.NullMarked;
