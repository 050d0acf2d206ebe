/**
 * Requests and reports about artifacts: pushes and their guards, versions, tags and writers.
 *
 * <p>Must not know downloads or subscriptions.
 */
package dev.fileswarm.agent.service.artifact;
