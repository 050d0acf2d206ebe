package dev.fileswarm.agent.content.store;

/**
 * How long threads were at work on what came, in all.
 *
 * @param hashingNanos of the processor, about
 * @param writingNanos of the disk, where it makes writers wait; also those who still do
 */
public record WorkTimes(long hashingNanos, long writingNanos) {}
