/**
 * The cluster's key, and the challenges, credentials and signatures that prove an identity.
 *
 * <p>Must not know the stored machines.
 */
package dev.fileswarm.tracker.peer.signing;
