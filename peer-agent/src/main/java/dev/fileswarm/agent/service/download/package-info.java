/**
 * Requests and reports about downloads, and the reasons why one is slow.
 *
 * <p>Must not know the download engine.
 */
package dev.fileswarm.agent.service.download;
