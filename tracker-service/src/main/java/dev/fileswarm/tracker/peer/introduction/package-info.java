/**
 * Gives a machine the address and the credential with which it connects to another.
 *
 * <p>Must not know what they exchange.
 */
package dev.fileswarm.tracker.peer.introduction;
