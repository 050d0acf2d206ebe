/**
 * The client of a Hugging Face hub, and imports from it and from buckets. An import runs in the command's process, so only a mirror's agent is given
 * the hub's token. Must not know the gateway or the command line.
 */
@NullMarked
package dev.fileswarm.agent.gateway.hub;

import org.jspecify.annotations.NullMarked;
