package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.ErrorCode;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the state of a home from its agent, or from its store if no agent is running. An agent that is starting or exiting
 * holds the store without answering, so the read is retried until one of the two works.
 */
@NullMarked
public final class HomeState {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private HomeState() {}

    /** Reads from the store folder of a home. */
    @FunctionalInterface
    public interface StoreQuery<T> {
        T read(Path storeFolder) throws IOException, AgentException;
    }

    /** Runs whichever query applies. Both must be safe to repeat. */
    public static <T> T read(Home home, FetchingAgent.Call<T> fromAgent, StoreQuery<T> fromStore)
            throws IOException, AgentException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            SharedHome.refuse(home);
            try {
                Optional<AgentService> agent = BackgroundAgent.running(home);
                return agent.isPresent() ? fromAgent.make(agent.get()) : fromStore.read(home.storeFolder());
            } catch (AgentEndedException | ConnectException e) {
                if (System.nanoTime() - deadlineNanos > 0) throw e;
            } catch (AgentException e) {
                boolean isTransient = e.is(ErrorCode.FILE_IN_USE) || e.is(ErrorCode.AGENT_ENDING);
                if (!isTransient || System.nanoTime() - deadlineNanos > 0) throw e;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Runs a check on the store if no agent is running, so that no agent is started for a command that would fail. */
    public static void checkIfStopped(Home home, StoreCheck check)
            throws IOException, AgentException, InterruptedException {
        read(home, _ -> true, storeFolder -> {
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
