/**
 * Decides what a member of a sync does, and does it through {@link Folder}, {@link Tag} and {@link Sources}. Must not do I/O itself, or read
 * a clock, so that a simulation runs this very code.
 */
@NullMarked
package dev.fileswarm.agent.sync.plan;

import org.jspecify.annotations.NullMarked;
