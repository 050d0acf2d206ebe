/**
 * The layer for HTTP clients and Hugging Face hubs: the gateway, its cache, the hub's client and the mirror.
 *
 * <p>Must not know subscriptions, the local API or the command line.
 */
@NullMarked
package dev.fileswarm.agent.gateway;

import org.jspecify.annotations.NullMarked;
