package dev.fileswarm.agent.tracker.machine;

import java.time.Instant;
import java.util.List;

/**
 * What a heartbeat or an announcement is answered with.
 *
 * @param epoch of the newest announcement that is stored; 0 before the first
 * @param sequence of the newest announcement that is stored
 * @param tableVersion grows when who is online or what is offered has changed
 * @param bansVersion changes when a name is banned or let in again; null from a tracker that does not tell
 * @param credential a fresh one, or null while the last is young
 * @param addresses where this peer is listed; null from a tracker that does not tell
 * @param readersVersion changes with the readers of any artifact; null from a tracker without private artifacts
 * @param site this machine's; null if it has none
 */
public record Lease(
        Instant leaseUntil,
        long epoch,
        long sequence,
        long waitingMessages,
        long tableVersion,
        Long bansVersion,
        String credential,
        Instant credentialExpiresAt,
        List<PeerEndpoint> addresses,
        Long readersVersion,
        String site) {}
