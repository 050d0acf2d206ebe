/**
 * The names of the files in a home. Must not know what the files contain.
 */
@NullMarked
package dev.fileswarm.agent.base.layout;

import org.jspecify.annotations.NullMarked;
