/**
 * Requests and reports about offered files, and the rows that list what is shared.
 *
 * <p>Must not know downloads.
 */
package dev.fileswarm.agent.service.offer;
