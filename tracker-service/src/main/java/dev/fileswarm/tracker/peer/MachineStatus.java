package dev.fileswarm.tracker.peer;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an agent last reported about its machine.
 *
 * @param reachable whether the tracker could connect to the agent; null until it has tried
 * @param localAddresses unverified addresses behind NAT; null if the agent has not reported its connectivity since it signed in
 */
@NullMarked
record MachineStatus(
        @Nullable String site,
        @Nullable Long freeDiskBytes,
        @Nullable Boolean reachable,
        @Nullable List<PeerAddress> localAddresses) {
    static final MachineStatus UNKNOWN = new MachineStatus(null, null, null, null);
}
