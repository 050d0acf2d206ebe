/**
 * Versions that are changes: their format, and the rules by which one follows another (docs/internals/change-format.md). Knows neither
 * indexes nor disks.
 */
@NullMarked
package dev.fileswarm.protocol.chain;

import org.jspecify.annotations.NullMarked;
