package dev.fileswarm.agent.swarm.diagnosis;

import dev.fileswarm.protocol.name.PeerName;

/**
 * One linked peer, as measured in the last seconds.
 *
 * @param isUseful whether it holds anything that is missing
 * @param hasRoom whether it may be asked for more
 * @param isBusy whether it said that it is, or gives its turns to others first
 * @param silentSeconds since it gave anything, while something is asked of it or it has stalled
 * @param latencySeconds from a request to its first bytes; 0 while unknown
 * @param waitingShare of the time, in which what it sent waited for being hashed and written here
 * @param lossShare of the datagrams; 0 where they are too few to tell
 * @param rttSeconds over UDP; 0 likewise
 */
public record SourceMeasurement(
        PeerName peer,
        long bytesPerSecond,
        long owedBytes,
        boolean isUseful,
        boolean hasRoom,
        boolean isBusy,
        double silentSeconds,
        double latencySeconds,
        double waitingShare,
        double lossShare,
        double rttSeconds) {}
