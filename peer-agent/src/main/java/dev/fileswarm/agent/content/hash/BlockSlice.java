package dev.fileswarm.agent.content.hash;

import org.jspecify.annotations.NullMarked;

/**
 * A block within an array.
 *
 * @param hashOffset where its hash belongs in an array of hashes
 */
@NullMarked
record BlockSlice(int offset, int length, int hashOffset) {}
