/**
 * The layer of what a user does once: offering, publishing, importing, downloading and sending messages. It implements much of {@code service}.
 *
 * <p>Must not know subscriptions, the gateway, or how a request arrives.
 */
@NullMarked
package dev.fileswarm.agent.sharing;

import org.jspecify.annotations.NullMarked;
