/**
 * What the tracker and the agent must agree on. Both could be wrong together, so the vectors in docs/internals and the recorded releases
 * remain the independent check.
 *
 * <p>No package here knows Spring, I/O, a clock, or what either program does with a value.
 */
@NullMarked
package dev.fileswarm.protocol;

import org.jspecify.annotations.NullMarked;
