/** Starts the agent at each login on Windows. Knows nothing of systemd or launchd. */
@NullMarked
package dev.fileswarm.agent.cli.command.service.windows;

import org.jspecify.annotations.NullMarked;
