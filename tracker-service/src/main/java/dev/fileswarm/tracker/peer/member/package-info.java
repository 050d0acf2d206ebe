/**
 * Who belongs to the cluster: admission, groups, quotas, key changes, bans, removal and the reuse of names.
 *
 * <p>Must not know how a machine signs in.
 */
package dev.fileswarm.tracker.peer.member;
