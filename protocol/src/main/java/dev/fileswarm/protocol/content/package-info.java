/** Content ids, and the chunks and blocks that they describe (docs/internals/content-ids.md). Never reads or hashes a file. */
@NullMarked
package dev.fileswarm.protocol.content;

import org.jspecify.annotations.NullMarked;
