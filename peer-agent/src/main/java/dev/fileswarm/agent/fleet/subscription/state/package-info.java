/**
 * Decides what a subscriber does. {@link dev.fileswarm.agent.fleet.subscription.state.SubscriberMachine} has all transitions.
 *
 * <p>Pure: it has no clock, thread or I/O, so the simulation of rollouts can run it.
 */
@NullMarked
package dev.fileswarm.agent.fleet.subscription.state;

import org.jspecify.annotations.NullMarked;
