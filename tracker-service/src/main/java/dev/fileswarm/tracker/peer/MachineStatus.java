package dev.fileswarm.tracker.peer;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an agent last reported about its machine.
 *
 * @param reachable whether the tracker could connect to the agent; null if it did not try
 */
@NullMarked
record MachineStatus(
        @Nullable String site,
        @Nullable Long freeDiskBytes,
        @Nullable Boolean reachable) {
    static final MachineStatus UNKNOWN = new MachineStatus(null, null, null);
}
