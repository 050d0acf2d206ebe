/**
 * Commands that start, follow, retry and roll back rollouts. {@code push} uses the options and
 * {@link dev.fileswarm.agent.cli.command.rollout.RolloutWatch} too.
 *
 * <p>Leaves signing and watching to the agent. Knows nothing of a subscriber's folders.
 */
@NullMarked
package dev.fileswarm.agent.cli.command.rollout;

import org.jspecify.annotations.NullMarked;
