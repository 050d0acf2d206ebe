package dev.fileswarm.tracker.peer;

import dev.fileswarm.tracker.peer.address.PeerAddress;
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
public record MachineStatus(
        @Nullable String site,
        @Nullable Long freeDiskBytes,
        @Nullable Boolean reachable,
        @Nullable List<PeerAddress> localAddresses) {
    public static final MachineStatus UNKNOWN = new MachineStatus(null, null, null, null);
}
