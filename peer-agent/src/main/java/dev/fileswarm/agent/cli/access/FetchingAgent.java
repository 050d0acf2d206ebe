package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApi;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The agent that a download runs through: the one of this home that runs, or one of this process, or one in the background where this
 * process could not do it well.
 *
 * <p>An agent of this process that is at it for longer lets other commands of the home in, so that two downloads at once go
 * through the same agent. When its own download is over, or given up, the other goes on with one in the background; what others have
 * left to this one (offers, downloads in the background) goes on in an agent in the background.
 */
public final class FetchingAgent {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(15);
    private static final long OPENS_AFTER_MILLIS = 1_000;
    private static final long WAIT_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_MILLIS = 50;

    /** Agents that end under a download. */
    private static final int MAX_ENDED = 20;

    /** The launcher sets this property for a JVM that is tuned for a quick start, and would download slowly. */
    private static final String DELEGATE_DOWNLOADS = "fileswarm.delegateDownloads";

    private final Invocation invocation;
    private final LimitOptions limits;

    /** @param limits of an agent that has to be started */
    public FetchingAgent(Invocation invocation, LimitOptions limits) {
        this.invocation = invocation;
        this.limits = limits;
    }

    @FunctionalInterface
    public interface Call<T> {
        T make(AgentService agent) throws IOException, AgentException, InterruptedException;
    }

    public <T> T call(Call<T> call) throws IOException, AgentException, InterruptedException {
        AgentUpgrade.restartIfOutdated(invocation);
        return call(call, Boolean.getBoolean(DELEGATE_DOWNLOADS));
    }

    /** Makes a call that moves few bytes, and so is not worth a second process where no agent runs. */
    public static <T> T lookUp(Invocation invocation, Call<T> call)
            throws IOException, AgentException, InterruptedException {
        AgentUpgrade.restartUnlessBusy(invocation);
        return new FetchingAgent(invocation, new LimitOptions()).call(call, false);
    }

    private <T> T call(Call<T> call, boolean needsOtherProcess)
            throws IOException, AgentException, InterruptedException {
        long deadlineNanos = System.nanoTime() + WAIT_LIMIT_NANOS;
        int ended = 0;
        while (true) {
            Optional<AgentService> running = BackgroundAgent.running(invocation.home());
            if (running.isEmpty()) invocation.requireOwnProcess();
            try {
                if (running.isPresent()) return call.make(running.get());
                return needsOtherProcess ? inBackgroundAgent(call) : inOwnAgent(call);
            } catch (AgentEndedException | ConnectException e) {
                if (Thread.interrupted()) throw (InterruptedException) new InterruptedException().initCause(e);
                if (++ended > MAX_ENDED) throw e;
                if (ended == 1) noteEnded(invocation.output());
                deadlineNanos = System.nanoTime() + WAIT_LIMIT_NANOS;
            } catch (AgentException e) {
                // Another download of this home runs, and will let this one in or end.
                boolean isPassing = e.is(ErrorCode.HOME_IN_USE) || e.is(ErrorCode.AGENT_ENDING);
                if (!isPassing || System.nanoTime() > deadlineNanos) throw e;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** The agent may have been part of another {@code get}, which users do not know as an agent. */
    private static void noteEnded(Output output) {
        output.note(output.wording(
                "this command was working through another get or an agent, which has stopped; continuing without it and its limits",
                "the agent has stopped; continuing with the saved settings, without its options and limits"));
    }

    /** Goes on where the agent that was asked first has ended. */
    private <T> T inBackgroundAgent(Call<T> call) throws IOException, AgentException, InterruptedException {
        AgentService agent = BackgroundAgent.runningOrStarted(invocation, limits);
        try {
            return call.make(agent);
        } finally {
            stopUnlessNeeded(agent);
        }
    }

    private static void stopUnlessNeeded(AgentService agent) throws IOException, AgentException {
        try {
            agent.stopUnlessNeeded();
        } catch (AgentEndedException | ConnectException e) {
            // somebody else has stopped it
        }
    }

    private <T> T inOwnAgent(Call<T> call) throws IOException, AgentException, InterruptedException {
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
        if (isNeededOn) BackgroundAgent.runningOrStarted(invocation, limits);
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
                    open = OwnAgent.serve(agent, invocation.home());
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
