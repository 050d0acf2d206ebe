/** Derives the index of a version that is a change, from a checkpoint and the changes since. Knows neither the tracker nor peers. */
@NullMarked
package dev.fileswarm.agent.content.tree.chain;

import org.jspecify.annotations.NullMarked;
