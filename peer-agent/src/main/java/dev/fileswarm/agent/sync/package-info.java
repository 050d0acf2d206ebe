/**
 * Keeps a folder equal on several machines, each path by itself.
 *
 * <p>{@code table} has what a member knows of each path, and {@code plan} decides what follows from that. Start reading at {@link
 * dev.fileswarm.agent.sync.plan.Replica}. {@code disk}, {@code remote} and {@code store} connect the planner to a real folder, to the other
 * machines and to the home. {@link dev.fileswarm.agent.sync.state.SyncMachine} is the life of a sync. This package performs that machine's
 * actions, and answers the commands. Must not know watches or subscribers.
 */
@NullMarked
package dev.fileswarm.agent.sync;

import org.jspecify.annotations.NullMarked;
