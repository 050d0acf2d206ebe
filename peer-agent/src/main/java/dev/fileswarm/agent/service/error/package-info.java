/**
 * The errors that users see: their codes, and the messages for failures of the disk, a tree or the tracker.
 *
 * <p>Must not know the services or their requests.
 */
package dev.fileswarm.agent.service.error;
