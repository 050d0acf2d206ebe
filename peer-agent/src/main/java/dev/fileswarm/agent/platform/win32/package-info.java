/** Calls the functions of Windows that Java has no API for. Knows nothing of the rest of the agent. */
@NullMarked
package dev.fileswarm.agent.platform.win32;

import org.jspecify.annotations.NullMarked;
