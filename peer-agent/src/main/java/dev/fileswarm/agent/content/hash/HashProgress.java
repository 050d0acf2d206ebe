package dev.fileswarm.agent.content.hash;

/** Hears how far hashing has come. Called from several threads, one call at a time, values never falling. */
@FunctionalInterface
public interface HashProgress {
    HashProgress NONE = (doneBytes, totalBytes) -> {};

    void hashed(long doneBytes, long totalBytes);

    /** Returns the listener for another step of the work, which counts from zero. */
    default HashProgress as(String stepName) {
        return NONE;
    }
}
