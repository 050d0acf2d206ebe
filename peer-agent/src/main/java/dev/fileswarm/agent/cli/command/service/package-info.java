/**
 * Runs the agent as a systemd service: the {@code service} command, and {@code --system} (docs/guides/fleet.md).
 *
 * <p>Must not know the commands of other topics.
 */
@NullMarked
package dev.fileswarm.agent.cli.command.service;

import org.jspecify.annotations.NullMarked;
