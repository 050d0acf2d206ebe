package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.localapi.LocalApi;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.cli.access.Enrollment;
import dev.fileswarm.agent.cli.access.GatewayOptions;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.MetricsAddress;
import dev.fileswarm.agent.cli.access.OwnAgent;
import dev.fileswarm.agent.cli.access.StatusReporter;
import dev.fileswarm.agent.cli.access.TrackerWait;
import dev.fileswarm.agent.cli.access.Trackers;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.home.HomeOwner;
import dev.fileswarm.agent.cli.home.PortRange;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.warm.WarmServer;
import dev.fileswarm.agent.fleet.metrics.AgentMetrics;
import dev.fileswarm.agent.fleet.metrics.MetricsServer;
import dev.fileswarm.agent.gateway.http.GatewaySettings;
import dev.fileswarm.agent.mount.Mounts;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that runs the agent of its home until that is stopped. */
public abstract class AgentCommand extends Command {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(15);
    private static final long CLOSE_LIMIT_SECONDS = 8;
    private static final long FORMER_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MILLIS = 50;

    @Option(
            names = "--port-range",
            paramLabel = "A-B",
            description = "Listen on the first free TCP and UDP port in this range.")
    String portRange;

    @Mixin
    LimitOptions limits = new LimitOptions();

    /** Whether the given options make this command run the agent. */
    public boolean runsAgent() {
        return true;
    }

    /** What this run of the agent follows besides the home's subscriptions. */
    protected List<Subscription> subscriptions() {
        return List.of();
    }

    protected Optional<InetSocketAddress> metricsAddress() {
        return MetricsAddress.configured(config());
    }

    /** Runs the agent, with the gateway if the settings ask for it. */
    protected final ExitStatus runAgent(String name, String bind)
            throws IOException, AgentException, InterruptedException {
        return runAgent(name, bind, GatewayOptions.configured(invocation()), GatewayOptions.isForLinks(config()));
    }

    /**
     * Runs the agent until it is stopped.
     *
     * @param name null for the one that this home has
     * @param bind the address for peers; null for that of the settings
     * @param isForLinks whether the gateway runs only while a guest link needs it
     */
    protected final ExitStatus runAgent(String name, String bind, Optional<GatewaySettings> gateway, boolean isForLinks)
            throws IOException, AgentException, InterruptedException {

        PortRange ports = portRange == null ? null : PortRange.parse(portRange, "--port-range");
        Optional<InetSocketAddress> metrics = metricsAddress();
        PeerName peer = chooseName(name);
        CountDownLatch closed = new CountDownLatch(1);
        try {
            Optional<HomeOwner> owner =
                    HomeOwner.find(surroundings(), invocation().options());
            try (Agent agent = start(peer, ports, bind)) {
                Duration limit = closeLimit();
                Runnable stop = () -> {
                    stopAndWait(agent, closed, limit);
                    owner.ifPresent(HomeOwner::handBack); // after a signal, the process does not wait for Main
                };
                Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop the agent"));
                // Before the local API opens, so that a command which has started this agent finds the gateway.
                if (gateway.isPresent()
                        && !(isForLinks && agent.gateway().links().isEmpty())) {
                    reportGateway(gateway.get(), agent.gateway().start(gateway.get()));
                    if (isForLinks) agent.gateway().stopAfterLastLink();
                }
                agent.gateway().becomeLongLived();
                agent.mounts().start(Mounts.PATIENCE);
                try (MetricsServer _ = metrics.isPresent() ? serveMetrics(agent, metrics.get()) : null;
                        LocalApi _ = OwnAgent.serve(agent, invocation());
                        WarmServer _ = acceptCommands();
                        Timers _ = HeapTrimmer.start()) {
                    if (UntilStopped.run(agent, () -> agent.awaitOnline(ANSWER_LIMIT))) serve(agent, peer);
                }
            }
            say(peer + " is offline");
            output().result(Map.of("name", peer));
        } finally {
            closed.countDown();
        }
        return ExitStatus.OK;
    }

    private WarmServer acceptCommands() {
        return WarmServer.start(home(), surroundings().program(), surroundings().environment());
    }

    private MetricsServer serveMetrics(Agent agent, InetSocketAddress address) throws AgentException {
        Optional<String> configuredSite = config().site(surroundings().environment());
        MetricsServer server = MetricsServer.start(
                address,
                new AgentMetrics(
                        agent,
                        agent.monitor()::gatewayUsage,
                        agent::isOnline,
                        () -> agent.monitor().site().or(() -> configuredSite)),
                home().file(HomeFile.KEY));
        say("the metrics are at " + server.url());
        return server;
    }

    /** Fails if an option was given that an agent takes only when it starts. */
    protected final void requireNoStartOptions() throws IOException {
        limits.requireNoAgent(agent());
        if (portRange == null) return;
        throw CommandFailure.usage(
                "the agent is already running, and keeps its ports",
                Advice.of("omit --port-range, or first run: ").command("stop"));
    }

    protected final void reportGateway(GatewaySettings settings, GatewayService.Address address) {
        say("the gateway is at " + address.url() + "/");
        if (!settings.mirror().patterns().isEmpty()) output().note("it mirrors " + settings.mirror());
        if (settings.needsToken()) output().note("clients need a link, or the token in " + address.tokenFile());
        if (settings.isOpen() && !settings.bind().isLoopbackAddress()) {
            output().warn("everybody who can reach port " + address.port()
                    + " can read all offered files and artifacts");
        }
        output().event(
                        "gateway",
                        Map.of("url", address.url(), "port", address.port(), "needsToken", settings.needsToken()));
    }

    private void serve(Agent agent, PeerName peer) throws IOException, AgentException, InterruptedException {
        remember(peer);
        boolean isOnline = agent.isOnline();
        String where = "on TCP port " + agent.tcpPort();
        say(
                isOnline
                        ? peer + " is online at " + agent.status().tracker() + ", reachable " + where
                        : peer + " is serving " + where + "; the tracker is unreachable, retrying");
        output().event("online", Map.of("name", peer, "online", isOnline, "tcpPort", agent.tcpPort()));
        agent.goOn();
        if (isOnline) agent.gateway().checkTrust().forEach(problem -> output().warn(problem.warning()));
        try (StatusReporter _ = StatusReporter.start(agent, peer, invocation())) {
            UntilStopped.run(agent, () -> started(agent));
            agent.awaitStop();
        }
    }

    /** An agent of this home that is just ending is waited for; one that serves is not. */
    private Agent start(PeerName peer, PortRange ports, String bind)
            throws IOException, AgentException, InterruptedException {
        long deadlineNanos = System.nanoTime() + FORMER_LIMIT_NANOS;
        boolean isTold = false;
        while (true) {
            try {
                return OwnAgent.start(
                        invocation(),
                        OwnAgent.settings(invocation(), peer, ports, bind, limits, subscriptions()),
                        this::say);
            } catch (AgentException e) {
                boolean isPassing = e.is(ErrorCode.HOME_IN_USE) && !agent().isRunning();
                if (!isPassing || System.nanoTime() > deadlineNanos) throw e;
            }
            if (!isTold) say("waiting for another agent to finish starting or stopping");
            isTold = true;
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** What is to be done once the agent runs; interrupted when that is to stop. */
    protected void started(Agent agent) throws AgentException, IOException, InterruptedException {}

    /** A line about what happens. */
    final void say(String line) {
        say(Advice.of(line));
    }

    private void say(Advice line) {
        if (output().isJson()) output().event("log", Map.of("text", line.text()));
        else output().done(output().isForPerson() ? ReasonLines.excerpt(line, output()) : line);
    }

    private PeerName chooseName(String wanted) throws IOException, AgentException, InterruptedException {
        String known = config().name().orElse(null);
        if (wanted == null && known == null) {
            throw CommandFailure.usage("a name is required the first time", Advice.ofCommand("peer NAME"));
        }
        PeerName asked = Names.parse(wanted == null ? known : wanted);
        if (!Files.exists(home().file(HomeFile.CLUSTER)) || (known == null && Enrollment.isPending(config()))) {
            OwnAgent.settings(invocation(), asked); // an invalid setting fails before the wait
            TrackerWait.await(invocation());
        }
        PeerName peer = Enrollment.nameForAgent(invocation(), asked);
        if (known != null && !peer.equals(Names.parse(known))) {
            throw CommandFailure.usage(
                    "this home is registered as " + known + ", not " + peer,
                    "for another identity, use --home DIR or --as " + peer);
        }
        return peer;
    }

    private void remember(PeerName peer) throws IOException {
        if (config().name().isEmpty()) config().set("name", peer.value());
        Trackers.Choice trackers = invocation().trackers();
        if (config().texts("trackers").isEmpty() && trackers.isNamed()) {
            config().set(
                            "trackers",
                            trackers.addresses().stream().map(Object::toString).toList());
        }
    }

    private Duration closeLimit() {
        return subscriptions().stream()
                .map(subscription ->
                        ServerCommand.timeToStop(subscription.workload().server()))
                .reduce(Duration.ofSeconds(CLOSE_LIMIT_SECONDS), Duration::plus);
    }

    /** Ctrl-C: the system ends the process as soon as this returns. */
    private static void stopAndWait(Agent agent, CountDownLatch closed, Duration limit) {
        agent.stop();
        try {
            closed.await(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
