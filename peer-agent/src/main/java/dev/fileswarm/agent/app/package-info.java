/**
 * The layer that assembles a running agent, and serves its local API and web page.
 *
 * <p>Must not know the command line.
 */
@NullMarked
package dev.fileswarm.agent.app;

import org.jspecify.annotations.NullMarked;
