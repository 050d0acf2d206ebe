/** Runs a user's command after a switch of versions. Must not know subscriptions or the tracker. */
@NullMarked
package dev.fileswarm.agent.fleet.hook;

import org.jspecify.annotations.NullMarked;
