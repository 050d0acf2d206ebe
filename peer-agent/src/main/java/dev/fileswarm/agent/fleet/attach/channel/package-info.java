/** The files and messages that an agent shares with the consumers of a folder (docs/reference/attach.md). Must not know either side. */
@NullMarked
package dev.fileswarm.agent.fleet.attach.channel;

import org.jspecify.annotations.NullMarked;
