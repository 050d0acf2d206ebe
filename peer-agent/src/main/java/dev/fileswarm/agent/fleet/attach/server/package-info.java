/** The agent's side of the attach channel. It trusts no consumer, and must not know subscriptions or the tracker. */
@NullMarked
package dev.fileswarm.agent.fleet.attach.server;

import org.jspecify.annotations.NullMarked;
