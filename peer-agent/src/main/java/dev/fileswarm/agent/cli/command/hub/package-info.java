/** The command that imports from a Hugging Face hub or a bucket. Must not know their protocols. */
@NullMarked
package dev.fileswarm.agent.cli.command.hub;

import org.jspecify.annotations.NullMarked;
