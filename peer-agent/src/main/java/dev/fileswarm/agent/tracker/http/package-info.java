/**
 * HTTP and JSON for calls to a tracker: addresses, trust, proxies, retries and failures.
 *
 * <p>Must not know the clients that make the calls.
 */
package dev.fileswarm.agent.tracker.http;
