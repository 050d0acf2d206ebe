package dev.fileswarm.tracker.peer;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a member joined. It never changes.
 *
 * @param invitation the invitation's id; null if an open tracker admitted the member without one
 * @param site the invitation's site
 * @param address the IP address that the member joined from, if known
 */
@NullMarked
record Enrollment(
        @Nullable String invitation,
        boolean ephemeral,
        @Nullable String site,
        @Nullable String address) {}
