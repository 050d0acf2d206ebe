package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What logging out and giving a name up have in common. */
public final class Leaving {
    private static final long STOP_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long EXIT_LIMIT_SECONDS = 3;
    private static final long POLL_MILLIS = 25;
    private static final long LOCK_POLL_MILLIS = 200;

    private Leaving() {}

    /**
     * Makes sure that this home's own name is meant, and ends its agent, which would sign in again at once.
     *
     * @param named the name as given for certainty; null where none was
     * @return this home's name
     */
    public static PeerName begin(Invocation invocation, String named) throws IOException, InterruptedException {
        PeerName self = requireOwn(invocation, named);
        if (stopAgent(invocation)) invocation.output().note("stopped the agent");
        return self;
    }

    /** Returns this home's name. A name may be given for certainty; another's is refused. */
    public static PeerName requireOwn(Invocation invocation, String named) {
        PeerName self = invocation.member().requireName();
        if (named == null || Names.parse(named).equals(self)) return self;
        throw new CommandFailure(
                ErrorCode.NOT_ALLOWED,
                "this home is registered as " + self + ", not " + named,
                "you can do this only for your own name",
                Advice.NONE);
    }

    /** Ends the home's session until the next {@code register}, and returns whether it had one. */
    public static boolean signOut(Invocation invocation) throws IOException {
        SessionFile session = new SessionFile(invocation.home().file(HomeFile.SESSION));
        // First: what finds that its token has ended would sign in again.
        Optional<String> token = session.beginSignOut();
        if (token.isEmpty()) return false;
        invocation.tracker().useToken(token.get());
        invocation.tracker().signOut();
        session.signedOut();
        return true;
    }

    /**
     * Ends the agent of this home and waits until it has ended.
     *
     * @return whether one was running
     */
    public static boolean stopAgent(Invocation invocation) throws IOException, InterruptedException {
        SharedHome.refuse(invocation.home());
        Optional<LocalApiAddress> address = invocation.agent().address();
        if (address.isPresent()) stop(address.get(), invocation.home());
        return address.isPresent();
    }

    /** Ends the agent at this address, and never one that has replaced it. */
    static void stop(LocalApiAddress address, Home home) throws IOException, InterruptedException {
        try {
            new LocalApiClient(address, Duration.ofNanos(STOP_LIMIT_NANOS))
                    .agent()
                    .stop();
        } catch (ConnectException | AgentEndedException | SocketTimeoutException e) {
            // it is ending already, or was quicker to end than to say so; a stopping server may also never answer
        } catch (AgentException e) {
            throw new CommandFailure(
                    ErrorCode.AGENT_NOT_STOPPED, "cannot stop the agent", e.getMessage(), Advice.ofCommand("stop"));
        }
        long deadlineNanos = System.nanoTime() + STOP_LIMIT_NANOS;
        while (LocalApiAddress.read(home.file(HomeFile.AGENT_ADDRESS)).equals(Optional.of(address))) {
            if (System.nanoTime() > deadlineNanos) {
                throw new CommandFailure(
                        ErrorCode.AGENT_NOT_STOPPED,
                        "timed out waiting for the agent to stop",
                        Advice.ofCommand("stop"));
            }
            Thread.sleep(POLL_MILLIS);
        }
        awaitEnd(address.pid(), home, deadlineNanos);
    }

    /** It still writes to its home when it has stopped serving. A process that nobody reaps seems to live on: not for long. */
    private static void awaitEnd(long pid, Home home, long deadlineNanos) throws IOException, InterruptedException {
        Optional<ProcessHandle> process = ProcessHandle.of(pid).filter(other -> !other.equals(ProcessHandle.current()));
        if (process.isEmpty()) return;
        try {
            process.get().onExit().get(EXIT_LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            while (HomeLock.isHeld(home.folder()) && System.nanoTime() < deadlineNanos) Thread.sleep(LOCK_POLL_MILLIS);
        }
    }
}
