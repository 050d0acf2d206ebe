/**
 * Warm commands: a small client hands a command line to the running agent, whose code is already loaded and compiled.
 *
 * <p>Must not know the commands' classes. The client must use no library, because every class in its start-up cache costs time.
 */
@NullMarked
package dev.fileswarm.agent.cli.warm;

import org.jspecify.annotations.NullMarked;
