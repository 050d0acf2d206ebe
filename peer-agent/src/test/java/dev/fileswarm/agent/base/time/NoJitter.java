package dev.fileswarm.agent.base.time;

import java.util.random.RandomGenerator;

/** Makes a {@link Backoff} choose its longest delay. */
public final class NoJitter implements RandomGenerator {
    @Override
    public long nextLong() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long nextLong(long bound) {
        return bound - 1;
    }
}
