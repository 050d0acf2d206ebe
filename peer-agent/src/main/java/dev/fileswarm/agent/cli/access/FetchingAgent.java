package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApi;
import dev.fileswarm.agent.cli.access.AgentClient.Call;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;

/**
 * The agent for a call when none is running: one of this process, or one in the background where this process would be slow.
 *
 * <p>An agent of this process that is at it for longer lets other commands of the home in, so that two downloads at once go
 * through the same agent. When its own download is over, or given up, the other goes on with one in the background; what others have
 * left to this one (offers, downloads in the background) goes on in an agent in the background.
 */
final class FetchingAgent {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(15);
    private static final long OPENS_AFTER_MILLIS = 1_000;

    private final Invocation invocation;
    private final LimitOptions limits;

    /** @param limits of an agent that has to be started */
    FetchingAgent(Invocation invocation, LimitOptions limits) {
        this.invocation = invocation;
        this.limits = limits;
    }

    /** Goes on where the agent that was asked first has ended. */
    <T> T inBackgroundAgent(Call<T> call) throws IOException, AgentException, InterruptedException {
        AgentService agent = invocation.agent().start(limits);
        try {
            return call.make(agent);
        } finally {
            stopUnlessNeeded();
        }
    }

    /** A service manager may have started its agent first, and that one must keep running. */
    private void stopUnlessNeeded() throws IOException, AgentException {
        Optional<AgentService> agent = invocation.agent().startedByCommand();
        try {
            if (agent.isPresent()) agent.get().stopUnlessNeeded();
        } catch (AgentEndedException | ConnectException e) {
            // somebody else has stopped it
        }
    }

    <T> T inOwnAgent(Call<T> call) throws IOException, AgentException, InterruptedException {
        PeerName self = invocation.member().requireName();
        SignedOut.refuse(invocation);
        boolean isNeededOn;
        T result;
        try (Agent agent = OwnAgent.start(
                invocation,
                self,
                null,
                null,
                limits,
                _ -> {})) { // notices are not about this download, and the inbox keeps those that matter
            Door door = new Door(agent);
            try (door) {
                agent.awaitOnline(ANSWER_LIMIT);
                result = call.make(agent);
            } catch (IOException | AgentException | InterruptedException | RuntimeException e) {
                // Not once this agent has ended: Ctrl-C leaves no time for that.
                if (!door.isStopped() && agent.isLeftWithMore())
                    BackgroundAgent.startToFollow(invocation, self, limits);
                throw e;
            }
            isNeededOn = !door.isStopped() && agent.isLeftWithMore();
        }
        if (isNeededOn) invocation.agent().start(limits);
        return result;
    }

    /** Lets other commands in after a while: most downloads are over before that would pay. */
    private final class Door implements AutoCloseable {
        private final Thread caller = Thread.currentThread();
        private final Thread opening;
        private LocalApi open; // guarded by this
        private boolean isClosed; // guarded by this
        private boolean isStopped; // guarded by this

        Door(Agent agent) {
            opening = Thread.ofVirtual().name("door to the agent").start(() -> openLater(agent));
        }

        private void openLater(Agent agent) {
            try {
                Thread.sleep(OPENS_AFTER_MILLIS);
                synchronized (this) {
                    if (isClosed) return;
                    open = OwnAgent.serve(agent, invocation);
                }
                agent.awaitStop();
                synchronized (this) {
                    if (isClosed) return;
                    isStopped = true;
                    caller.interrupt();
                }
            } catch (InterruptedException e) {
                // it was over before
            } catch (IOException e) {
                invocation.output().warn("other commands cannot reach this download: " + e.getMessage());
            }
        }

        /** Whether somebody who came in has ended the agent, and with it what others have left to it. */
        synchronized boolean isStopped() {
            return isStopped;
        }

        @Override
        public void close() {
            synchronized (this) {
                isClosed = true;
                if (open != null) open.close();
            }
            opening.interrupt(); // not before: a server that is starting takes an interrupt for a failure
        }
    }
}
