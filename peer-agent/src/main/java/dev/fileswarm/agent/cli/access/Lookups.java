package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.people.TrackerLookups;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.LookupService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command's lookups in the running agent, which has warm connections and compiled code. They run in this process instead if
 * no agent runs, or if it asks another tracker than this command or cannot reach the tracker.
 */
@NullMarked
public final class Lookups {
    /** One lookup, which must be safe to repeat. */
    public interface Lookup<T> {
        T run(LookupService lookups) throws AgentException, IOException;
    }

    private final Invocation invocation;
    private boolean isChosen;
    private @Nullable LookupService agent;

    Lookups(Invocation invocation) {
        this.invocation = invocation;
    }

    public <T> T run(Lookup<T> lookup) throws IOException {
        try {
            if (!isChosen) {
                isChosen = true;
                agent = ofAgent();
            }
            if (agent != null) return lookup.run(agent);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.TRACKER_FAILED)) throw CommandFailure.ofAgent(e);
        } catch (AgentEndedException | ConnectException e) {
            if (Thread.currentThread().isInterrupted()) throw e;
        }
        agent = null;
        try {
            return lookup.run(new TrackerLookups(this::read, invocation.home().folder()));
        } catch (AgentException e) {
            throw CommandFailure.ofAgent(e);
        }
    }

    /** Reads the tracker's offers, up to a limit. */
    public LookupService.Offers offers(OfferFilter filter, int limit) throws IOException {

        return run(lookups -> lookups.offers(filter, limit));
    }

    /** Whether the last lookup ran in the agent. */
    public boolean ranInAgent() {
        return agent != null;
    }

    private @Nullable LookupService ofAgent() throws IOException, AgentException {
        Optional<AgentService> running = invocation.agent().running();
        if (running.isEmpty()) return null;
        Optional<List<String>> trackers = Trackers.textsForAgent(invocation);
        LookupService lookups = running.get().lookups();
        return trackers.isPresent() && lookups.asks(trackers.get()) ? lookups : null;
    }

    private <T> T read(TrackerLookups.Query<T> query) throws IOException {
        return invocation.member().read(query::ask);
    }
}
