/**
 * What an agent tells its callers while it works: the progress of a call, and notices.
 *
 * <p>Must not know the requests that cause them.
 */
package dev.fileswarm.agent.service.event;
