/**
 * Subscriptions, subscribers' reports, and the phases of rollouts (docs/internals/tracker.md).
 *
 * <p>A rollout is the last move of a tag. Its stored record is derived from that move and from the reports, and any
 * tracker brings it up to date with a compare-and-set. No tracker leads, so a crash only delays a transition.
 *
 * <p>Never changes a tag or checks a signature, and knows nothing of event streams.
 */
@ApplicationModule(allowedDependencies = {"shared", "problem", "limit", "store", "audit", "peer", "artifact"})
@NullMarked
package dev.fileswarm.tracker.rollout;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
