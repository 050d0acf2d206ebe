/** The command that imports from a Hugging Face hub. Must not know the hub's protocol. */
@NullMarked
package dev.fileswarm.agent.cli.command.hub;

import org.jspecify.annotations.NullMarked;
