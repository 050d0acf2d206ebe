/**
 * Requests to start or watch a rollout, and their results.
 *
 * <p>Must not know this machine's subscriptions.
 */
package dev.fileswarm.agent.service.rollout;
