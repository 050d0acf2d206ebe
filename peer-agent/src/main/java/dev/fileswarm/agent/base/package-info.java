/**
 * The lowest layer: value types, text, clocks and calls into the C library.
 *
 * <p>Must not know any other layer.
 */
@NullMarked
package dev.fileswarm.agent.base;

import org.jspecify.annotations.NullMarked;
