package dev.fileswarm.endtoend;

/** Chooses the number of rounds, seeds or requests of a costly test. */
final class TestSize {
    private TestSize() {}

    /** Returns the first number in a normal build, and the second under {@code -Plong}. */
    static int of(int normal, int inLongRun) {
        return Boolean.getBoolean("fileswarm.test.long") ? inLongRun : normal;
    }
}
