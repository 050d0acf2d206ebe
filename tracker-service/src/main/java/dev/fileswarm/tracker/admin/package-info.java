/**
 * The operator's REST routes: invitations, members, groups and the audit log.
 *
 * <p>It combines what other packages store, and must not use the store itself.
 */
@ApplicationModule(allowedDependencies = {"shared", "problem", "audit", "invitation", "peer", "rollout", "install"})
@NullMarked
package dev.fileswarm.tracker.admin;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
