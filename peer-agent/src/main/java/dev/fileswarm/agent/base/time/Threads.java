package dev.fileswarm.agent.base.time;

/** What closing has to do with threads. */
public final class Threads {
    private Threads() {}

    /** Waits until the thread has ended. Whoever is interrupted meanwhile waits no longer, and stays interrupted. */
    public static void awaitEnd(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
