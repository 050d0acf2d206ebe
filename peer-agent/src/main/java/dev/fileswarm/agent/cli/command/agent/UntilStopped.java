package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;

/** Work with an agent that is interrupted when somebody stops the agent: hashing a large folder takes hours. */
final class UntilStopped {
    private final Thread worker = Thread.currentThread();
    private boolean isDone; // guarded by this
    private boolean isStopped; // guarded by this

    private UntilStopped() {}

    interface Work {
        void run() throws AgentException, IOException, InterruptedException;
    }

    /**
     * Does the work on the calling thread, and returns early when the agent is asked to stop.
     *
     * @return whether the work was done
     */
    static boolean run(Agent agent, Work work) throws AgentException, IOException, InterruptedException {
        UntilStopped running = new UntilStopped();
        Thread.ofVirtual().name("await stop").start(() -> running.awaitStop(agent));
        try {
            work.run();
            return true;
        } catch (InterruptedException e) {
            if (!running.isStopped()) throw e;
            return false;
        } finally {
            running.done();
        }
    }

    private void awaitStop(Agent agent) {
        try {
            agent.awaitStop();
            stop();
        } catch (InterruptedException e) {
            // nobody interrupts it
        }
    }

    private synchronized void stop() {
        if (isDone) return;
        isStopped = true;
        worker.interrupt();
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    /** The interrupt was meant for the work alone: closing the agent takes some waiting, too. */
    private synchronized void done() {
        isDone = true;
        if (isStopped) Thread.interrupted();
    }
}
