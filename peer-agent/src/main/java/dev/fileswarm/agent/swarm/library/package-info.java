/**
 * The one library of the content that this agent holds, and the one check of whether a held file has changed. Uploads and
 * announcements ask the {@link dev.fileswarm.agent.swarm.library.Library} and nothing else.
 *
 * <p>Knows no socket and no tracker, and not how a provider is stored: its owner adds and removes it.
 */
@NullMarked
package dev.fileswarm.agent.swarm.library;

import org.jspecify.annotations.NullMarked;
