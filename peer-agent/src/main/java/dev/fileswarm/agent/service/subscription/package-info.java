/**
 * A subscription's options and status.
 *
 * <p>Must not know how a subscriber applies them.
 */
package dev.fileswarm.agent.service.subscription;
