/**
 * Reads the files of versions on demand, for mounts, the gateway and streams. {@code TreeReader} owns the caches, and {@code TreeBody} decides
 * where each byte comes from. Start reading there.
 *
 * <p>Must not know HTTP, FUSE, or who may read a version.
 */
@NullMarked
package dev.fileswarm.agent.download.ondemand;

import org.jspecify.annotations.NullMarked;
