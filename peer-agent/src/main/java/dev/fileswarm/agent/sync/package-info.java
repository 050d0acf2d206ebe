/**
 * Keeps a folder equal on several machines, each path by itself.
 *
 * <p>{@code table} has what a member knows of each path, and {@code plan} decides what follows from that. Start reading at {@link
 * dev.fileswarm.agent.sync.plan.Replica}. Must not know watches or subscribers.
 */
@NullMarked
package dev.fileswarm.agent.sync;

import org.jspecify.annotations.NullMarked;
