/** Keeps and serves versions in a folder or a bucket, and switches to none. Must not know followers or hooks. */
@NullMarked
package dev.fileswarm.agent.fleet.subscription.archive;

import org.jspecify.annotations.NullMarked;
