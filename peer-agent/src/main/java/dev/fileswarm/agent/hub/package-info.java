/**
 * Imports repositories from a Hugging Face hub, and defines how an import is stored as an artifact. Runs in the command's
 * process, so the hub's token never reaches the agent. Must not know the gateway or the command line.
 */
@NullMarked
package dev.fileswarm.agent.hub;

import org.jspecify.annotations.NullMarked;
