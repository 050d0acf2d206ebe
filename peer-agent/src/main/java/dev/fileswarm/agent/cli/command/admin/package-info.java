/**
 * {@code fileswarm admin}: the operator's commands.
 *
 * <p>They call the tracker with the operator token, and must not know the agent.
 */
@NullMarked
package dev.fileswarm.agent.cli.command.admin;

import org.jspecify.annotations.NullMarked;
