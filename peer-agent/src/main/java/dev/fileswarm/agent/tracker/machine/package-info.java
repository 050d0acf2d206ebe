/**
 * What the tracker says about machines: their sessions, addresses, invitations, bans and messages.
 *
 * <p>Must not make calls.
 */
package dev.fileswarm.agent.tracker.machine;
