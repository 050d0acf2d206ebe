/**
 * Prepares text for a terminal: sanitizes it, measures it in cells, and shortens or wraps it. {@code Advice} is text that
 * keeps track of the commands in it.
 *
 * <p>Must not know any other package, or where the text is printed.
 */
@NullMarked
package dev.fileswarm.agent.base.text;

import org.jspecify.annotations.NullMarked;
