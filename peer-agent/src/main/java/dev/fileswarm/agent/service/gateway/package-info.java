/**
 * The gateway's options, links and usage.
 *
 * <p>Must not know the HTTP server.
 */
package dev.fileswarm.agent.service.gateway;
