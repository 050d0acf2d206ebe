/**
 * The signed records in which mirrors say what they have fetched from the Hugging Face hub (docs/internals/mirror.md).
 *
 * <p>Only stores them. Gateways verify the signatures, and decide which mirrors they trust.
 */
@ApplicationModule(allowedDependencies = {"shared", "problem", "limit", "store", "peer", "content"})
@NullMarked
package dev.fileswarm.tracker.mirror;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
