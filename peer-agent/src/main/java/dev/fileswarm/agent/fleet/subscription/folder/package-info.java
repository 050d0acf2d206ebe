/** Downloads, checks, restores and deletes the versions in a subscribed folder. Must not know goals, hooks or the workers that call it. */
@NullMarked
package dev.fileswarm.agent.fleet.subscription.folder;

import org.jspecify.annotations.NullMarked;
