package dev.fileswarm.tracker;

/** Chooses the number of rounds, seeds or requests of a costly test. */
public final class TestSize {
    private TestSize() {}

    /** Returns the first number in a normal build, and the second under {@code -Plong}. */
    public static int of(int normal, int inLongRun) {
        return Boolean.getBoolean("fileswarm.test.long") ? inLongRun : normal;
    }
}
