/** The consumer's side of the attach channel. It only reads the subscribed folder, and must not know a home or the tracker. */
@NullMarked
package dev.fileswarm.agent.fleet.attach.client;

import org.jspecify.annotations.NullMarked;
