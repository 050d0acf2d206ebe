/**
 * The format number of a home, and the migrations that bring an earlier release's files to it. Must not know a running agent, the
 * tracker or the settings.
 */
@NullMarked
package dev.fileswarm.agent.app.migration;

import org.jspecify.annotations.NullMarked;
