package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A command's way to the agent of its home. The methods differ in what they do if no agent is running. */
@NullMarked
public final class AgentClient {
    private static final long POLL_MILLIS = 50;

    /** The launcher sets this property for a JVM that is tuned for a quick start, and would download slowly. */
    private static final String DELEGATE_DOWNLOADS = "fileswarm.delegateDownloads";

    private final Invocation invocation;

    AgentClient(Invocation invocation) {
        this.invocation = invocation;
    }

    /**
     * How long a call is repeated.
     *
     * @param busy the error of a home that another process holds
     * @param maxEnded how many tries may find their agent gone
     * @param isWork whether the call needs an agent, so that the user is told of a change of agents
     */
    private record Retries(ErrorCode busy, Duration busyLimit, int maxEnded, boolean isWork) {
        static final Retries OF_WORK =
                new Retries(ErrorCode.HOME_IN_USE, Duration.ofSeconds(60), 20, /* isWork= */ true);
        static final Retries OF_READ =
                new Retries(ErrorCode.FILE_IN_USE, Duration.ofSeconds(30), 600, /* isWork= */ false);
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

    /**
     * The address of the running agent, for a command that will call it. An agent of another release is restarted if it can
     * be, and is refused otherwise.
     */
    public Optional<LocalApiAddress> callableAddress() throws IOException {
        Optional<LocalApiAddress> address = address();
        if (address.isEmpty() || address.get().isOfThisRelease()) return address;
        try {
            AgentUpgrade.restartIfOutdated(invocation, address.get());
            address = address();
            if (address.isPresent()) address.get().requireThisRelease();
            return address;
        } catch (AgentException e) {
            throw CommandFailure.ofAgent(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the agent was restarted", e);
        }
    }

    /** The agent at the {@link #callableAddress}. */
    public Optional<AgentService> running() throws IOException {
        return callableAddress().map(address -> new LocalApiClient(address).agent());
    }

    /** The running agent if it is of this release, for a command that must neither restart nor refuse another. */
    public Optional<AgentService> ofThisRelease() throws IOException {
        return address().filter(LocalApiAddress::isOfThisRelease).map(address -> new LocalApiClient(address).agent());
    }

    /** The running agent, if this process has started it. */
    public Optional<AgentService> startedHere() throws IOException {
        return address().filter(BackgroundAgent::isStartedHere).map(address -> new LocalApiClient(address).agent());
    }

    /** The running agent, if this or another command has started it in the background. */
    Optional<AgentService> startedByCommand() throws IOException {
        return address()
                .filter(address -> BackgroundAgent.isStartedByCommand(address, invocation.home()))
                .map(address -> new LocalApiClient(address).agent());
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

        return retrying(call, LimitOptions.NONE, /* needsOtherProcess= */ false);
    }

    /** Makes a call that moves many bytes, if necessary through a temporary agent with these limits. */
    public <T> T download(LimitOptions limits, Call<T> call) throws IOException, AgentException, InterruptedException {

        return retrying(call, limits, Boolean.getBoolean(DELEGATE_DOWNLOADS));
    }

    private <T> T retrying(Call<T> call, LimitOptions limits, boolean needsOtherProcess)
            throws IOException, AgentException, InterruptedException {
        Attempt<T> attempt = running -> {
            if (running.isPresent()) return call.make(running.get());
            invocation.requireOwnProcess();
            FetchingAgent temporary = new FetchingAgent(invocation, limits);
            return needsOtherProcess ? temporary.inBackgroundAgent(call) : temporary.inOwnAgent(call);
        };
        return acrossAgents(Retries.OF_WORK, attempt);
    }

    /** One try, with the agent that is running then. */
    private interface Attempt<T> {
        T make(Optional<AgentService> running) throws IOException, AgentException, InterruptedException;
    }

    /** Repeats an attempt while agents start and exit. It polls, because the process that holds the home does not answer then. */
    private <T> T acrossAgents(Retries retries, Attempt<T> attempt)
            throws IOException, AgentException, InterruptedException {
        long sinceNanos = System.nanoTime();
        int ended = 0;
        while (true) {
            try {
                return attempt.make(running());
            } catch (AgentEndedException | ConnectException e) {
                if (Thread.interrupted()) throw (InterruptedException) new InterruptedException().initCause(e);
                if (++ended > retries.maxEnded()) throw e;
                if (retries.isWork() && invocation.surroundings().program().isInAgent() && !isRunning()) throw e;
                if (retries.isWork() && ended == 1) noteEnded(invocation.output());
                sinceNanos = System.nanoTime();
            } catch (AgentException | StoreException e) {
                boolean isTransient = DiskProblems.is(e, retries.busy()) || DiskProblems.is(e, ErrorCode.AGENT_ENDING);
                if (!isTransient
                        || System.nanoTime() - sinceNanos > retries.busyLimit().toNanos()) throw e;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** The agent may have been part of another {@code get}, which users do not know as an agent. */
    public static void noteEnded(Output output) {
        output.note(
                "this command was working through another get or an agent, which has stopped; continuing without it and its limits");
    }

    /** Reads from the store folder of a home. */
    @FunctionalInterface
    public interface StoreQuery<T> {
        T read(Path storeFolder) throws IOException, AgentException;
    }

    /** Reads from the agent, or else from its store. Retries while a starting or exiting agent holds the store without answering. */
    public <T> T read(Call<T> fromAgent, StoreQuery<T> fromStore)
            throws IOException, AgentException, InterruptedException {
        return acrossAgents(Retries.OF_READ, running -> {
            SharedHome.refuse(invocation.home());
            return running.isPresent()
                    ? fromAgent.make(running.get())
                    : fromStore.read(invocation.home().file(HomeFile.STORE));
        });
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
