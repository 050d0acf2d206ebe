package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A command's way to the agent of its home. The methods differ in what they do if no agent is running. */
@NullMarked
public final class AgentClient {
    private static final long READ_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long WAIT_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_MILLIS = 50;

    /** Agents that end under a download. */
    private static final int MAX_ENDED = 20;

    /** The launcher sets this property for a JVM that is tuned for a quick start, and would download slowly. */
    private static final String DELEGATE_DOWNLOADS = "fileswarm.delegateDownloads";

    private final Invocation invocation;

    AgentClient(Invocation invocation) {
        this.invocation = invocation;
    }

    /** Must be safe to repeat with another agent. */
    public interface Call<T> {
        T make(AgentService agent) throws IOException, AgentException, InterruptedException;
    }

    public Optional<LocalApiAddress> address() throws IOException {
        return LocalApiAddress.read(invocation.home().file(HomeFile.AGENT_ADDRESS));
    }

    public boolean isRunning() throws IOException {
        return address().isPresent();
    }

    public Optional<AgentService> running() throws IOException {
        return address().map(address -> new LocalApiClient(address).agent());
    }

    /** The running agent, if this process has started it. */
    public Optional<AgentService> startedHere() throws IOException {
        return address().filter(BackgroundAgent::isStartedHere).map(address -> new LocalApiClient(address).agent());
    }

    /** Starts an agent in the background if necessary, which keeps running. */
    public AgentService start() throws IOException, InterruptedException {
        return start(LimitOptions.NONE);
    }

    public AgentService start(LimitOptions limits) throws IOException, InterruptedException {
        return BackgroundAgent.runningOrStarted(invocation, limits);
    }

    /** Makes a call that moves few bytes, if necessary through a temporary agent in this process. */
    public <T> T call(Call<T> call) throws IOException, AgentException, InterruptedException {
        AgentUpgrade.restartUnlessBusy(invocation);
        return retrying(call, LimitOptions.NONE, /* needsOtherProcess= */ false);
    }

    /** Makes a call that moves many bytes, if necessary through a temporary agent with these limits. */
    public <T> T download(LimitOptions limits, Call<T> call) throws IOException, AgentException, InterruptedException {
        AgentUpgrade.restartIfOutdated(invocation);
        return retrying(call, limits, Boolean.getBoolean(DELEGATE_DOWNLOADS));
    }

    private <T> T retrying(Call<T> call, LimitOptions limits, boolean needsOtherProcess)
            throws IOException, AgentException, InterruptedException {
        long deadlineNanos = System.nanoTime() + WAIT_LIMIT_NANOS;
        int ended = 0;
        while (true) {
            Optional<AgentService> running = running();
            if (running.isEmpty()) invocation.requireOwnProcess();
            try {
                if (running.isPresent()) return call.make(running.get());
                FetchingAgent temporary = new FetchingAgent(invocation, limits);
                return needsOtherProcess ? temporary.inBackgroundAgent(call) : temporary.inOwnAgent(call);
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
    public static void noteEnded(Output output) {
        output.note(output.wording(
                "this command was working through another get or an agent, which has stopped; continuing without it and its limits",
                "the agent has stopped; continuing with the saved settings, without its options and limits"));
    }

    /** Reads from the store folder of a home. */
    @FunctionalInterface
    public interface StoreQuery<T> {
        T read(Path storeFolder) throws IOException, AgentException;
    }

    /** Reads from the agent, or else from its store. Retries while a starting or exiting agent holds the store without answering. */
    public <T> T read(Call<T> fromAgent, StoreQuery<T> fromStore)
            throws IOException, AgentException, InterruptedException {
        long deadlineNanos = System.nanoTime() + READ_LIMIT_NANOS;
        while (true) {
            SharedHome.refuse(invocation.home());
            try {
                Optional<AgentService> agent = running();
                return agent.isPresent()
                        ? fromAgent.make(agent.get())
                        : fromStore.read(invocation.home().file(HomeFile.STORE));
            } catch (AgentEndedException | ConnectException e) {
                if (System.nanoTime() - deadlineNanos > 0) throw e;
            } catch (AgentException e) {
                boolean isTransient = e.is(ErrorCode.FILE_IN_USE) || e.is(ErrorCode.AGENT_ENDING);
                if (!isTransient || System.nanoTime() - deadlineNanos > 0) throw e;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Runs a check on the store if no agent is running, so that no agent is started for a command that would fail. */
    public void checkIfStopped(StoreCheck check) throws IOException, AgentException, InterruptedException {
        read(_ -> true, storeFolder -> {
            check.run(storeFolder);
            return true;
        });
    }

    /** Fails if the store folder of a home lacks something. */
    @FunctionalInterface
    public interface StoreCheck {
        void run(Path storeFolder) throws IOException, AgentException;
    }
}
