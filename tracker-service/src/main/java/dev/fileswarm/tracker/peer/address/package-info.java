/**
 * Network addresses: where a request comes from, and the limits for each address.
 *
 * <p>Must not know which machine has an address.
 */
package dev.fileswarm.tracker.peer.address;
