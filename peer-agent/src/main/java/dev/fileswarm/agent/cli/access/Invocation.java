package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.output.AdviceRenderer;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerProbe;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** One run of one command: what it works with, made when it is first asked for. Used by one thread. */
public final class Invocation implements AutoCloseable {
    private final Surroundings surroundings;
    private final GlobalOptions options;
    private final Set<String> reportedRetries = ConcurrentHashMap.newKeySet();
    private Output output;
    private Home home;
    private Config config;
    private Trackers.Choice trackers;
    private TrackerClient client;
    private Member member;
    private boolean isJob;
    private volatile boolean hasStartedAgent;

    public Invocation(Surroundings surroundings, GlobalOptions options) {
        this.surroundings = surroundings;
        this.options = options;
    }

    /** The same options at other streams. */
    public Invocation at(Surroundings others) {
        return new Invocation(others, options);
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    public GlobalOptions options() {
        return options;
    }

    public synchronized Output output() {
        if (output == null) output = Output.of(surroundings, options);
        return output;
    }

    public AdviceRenderer adviceRenderer() {
        return new AdviceRenderer(surroundings, options);
    }

    public Home home() {
        if (home == null)
            home = Home.choose(surroundings, options.home, options.as).open(surroundings);
        return home;
    }

    /** Makes this command a CI job, in the given home. Call it before the command runs. */
    public void becomeJob(Home jobHome) {
        home = jobHome;
        isJob = true;
    }

    /** Whether the agent ends with this command, and takes its copies with it. */
    public boolean isJob() {
        return isJob;
    }

    public Config config() {
        if (config == null) config = Config.read(home(), surroundings.userHome());
        return config;
    }

    /** Which trackers are asked. */
    public Trackers.Choice trackers() {
        if (trackers == null) trackers = Trackers.choose(this);
        return trackers;
    }

    /** The tracker, asked in nobody's name. */
    public TrackerClient tracker() {
        if (client == null) {
            TrackerProxy proxy = Trackers.proxy(this);
            trackers = trackers().withPorts(new TrackerProbe(proxy));
            client = new TrackerClient(trackers.addresses(), proxy, CallPolicy.QUICK, this::tellRetry);
        }
        return client;
    }

    /** The tracker, asked in the name of this home's peer. */
    public Member member() {
        if (member == null) member = new Member(this);
        return member;
    }

    public AgentClient agent() {
        return new AgentClient(this);
    }

    /** Precedes an agent's start. Within an agent's process, even a look at the home's lock would release it. */
    void requireOwnProcess() throws AgentEndedException {
        if (surroundings.program().isInAgent()) throw new AgentEndedException("the agent is exiting", null);
    }

    public boolean hasStartedAgent() {
        return hasStartedAgent;
    }

    void startedAgent() {
        hasStartedAgent = true;
    }

    public void tellRetry(TrackerUnreachableException.Attempt failure, int attempt, int of) {
        if (!reportedRetries.add(failure.address().url() + " " + attempt)) return;
        output().note(failure.address().url() + ": " + failure.why() + "; trying again (" + attempt + " of " + of
                + ")");
    }

    @Override
    public void close() {
        if (client != null) client.close();
        surroundings.out().flush();
        surroundings.err().flush();
    }
}
