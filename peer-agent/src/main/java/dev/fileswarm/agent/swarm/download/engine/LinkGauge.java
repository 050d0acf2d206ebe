package dev.fileswarm.agent.swarm.download.engine;

/**
 * What one link shows that its download does not know of, over the last seconds.
 *
 * @param waitingShare of the time in which blocks that it brought were being hashed and written, or waited for that
 * @param lossShare of the datagrams; 0 where they are too few to tell
 * @param rttSeconds over UDP; 0 likewise
 */
record LinkGauge(double waitingShare, double lossShare, double rttSeconds) {
    static final LinkGauge NONE = new LinkGauge(0, 0, 0);
}
