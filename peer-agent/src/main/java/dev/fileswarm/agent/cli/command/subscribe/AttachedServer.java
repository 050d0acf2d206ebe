package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.client.Attacher;
import dev.fileswarm.agent.fleet.metrics.AgentMetrics;
import dev.fileswarm.agent.fleet.metrics.MetricsServer;
import dev.fileswarm.agent.fleet.subscription.SupervisorLease;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.TagPattern;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@code subscribe --run} beside a running agent: the agent keeps the folder, and this process attaches to it. */
final class AttachedServer {
    private static final Logger log = LoggerFactory.getLogger(AttachedServer.class);

    /** Neither a released lock nor a started agent is announced. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** An agent that hangs must not delay the server's stop for long. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    private final Invocation invocation;
    private final Subscription subscription;
    private final @Nullable Integer readyPort;
    private final SupervisorLease lease;
    private final ServerLog lines;

    AttachedServer(Invocation invocation, Subscription subscription, @Nullable Integer readyPort) {
        this.invocation = invocation;
        this.subscription = subscription;
        this.readyPort = readyPort;
        this.lease = SupervisorLease.of(invocation.home().folder(), subscription);
        this.lines = new ServerLog(invocation.output(), subscription.reference());
    }

    /** Waits until no other command runs a server on the folder. Returns the lease's lock, or empty if no agent runs by then. */
    Optional<FolderLock> awaitTurn() throws IOException, InterruptedException {
        for (boolean isFirst = true; lease.isHeld() || agent().isPresent(); isFirst = false) {
            FolderLock lock = lease.tryAcquire();
            if (lock.state() == FolderLock.State.HELD && !hasOtherServer() && agent().isPresent())
                return Optional.of(lock);
            lock.close();
            if (lock.state() == FolderLock.State.UNAVAILABLE)
                throw CommandFailure.usage(
                        "--run cannot work beside the running agent, since the home's file system cannot lock folders",
                        Advice.of("first run: ").command("stop"));
            if (isFirst)
                invocation
                        .output()
                        .note("waiting for another process, which runs a server on " + subscription.folder());
            Thread.sleep(POLL_INTERVAL);
        }
        return Optional.empty();
    }

    private boolean hasOtherServer() {
        try (FolderLock lock = FolderLock.tryShared(serverState())) {
            return lock.state() == FolderLock.State.BUSY;
        }
    }

    /** Runs until a signal ends the command. The caller holds the lease. */
    ExitStatus run(AgentService agent) throws IOException, AgentException {
        AgentStatus status = agent.status();
        try {
            return Farewell.before(
                    () -> serve(agent, status),
                    ServerCommand.timeToStop(subscription.workload().server()).plus(CALL_TIMEOUT));
        } catch (InterruptedException e) {
            invocation.output().result(Map.of("name", status.name()));
            return ExitStatus.OK;
        }
    }

    private ExitStatus serve(AgentService agent, AgentStatus status)
            throws IOException, AgentException, InterruptedException {
        prepareState();
        Attacher.Options options = new Attacher.Options(
                subscription.folderPath(),
                lease.link(),
                SupervisorLease.CONSUMER_NAME,
                new FolderCommands(subscription).workload());
        Thread watcher = Supervisor.unstarted("watch the agent", this::watch);
        try (Attacher attacher = new Attacher(options, lines);
                MetricsServer _ = readyPort == null ? null : serveMetrics(readyPort, attacher)) {
            try {
                agent.subscriptions().beginSupervised(subscription);
                PrivateFiles.createFolder(serverState());
                lines.say(Advice.of("the running agent of " + status.name() + " keeps " + subscription.folder()
                        + " while this command runs the server"));
                invocation
                        .output()
                        .event(
                                "online",
                                Map.of("name", status.name(), "online", isOnline(status), "tcpPort", status.tcpPort()));
                watcher.start();
                attacher.run();
                return ExitStatus.OK;
            } finally {
                watcher.interrupt();
                endSubscription(); // before the attacher leaves, or the agent would go on without a server
            }
        }
    }

    /**
     * Gives the attacher the server's state that an agent would use. Its lock and its record of a killed supervisor's processes then keep
     * the servers of both kinds of supervisor apart.
     */
    private void prepareState() throws IOException {
        Path state = lease.link().resolveSibling(".current.attach");
        PrivateFiles.createFolder(state);
        if (!Files.isSymbolicLink(state.resolve("server")))
            Files.createSymbolicLink(state.resolve("server"), serverState());
        Files.deleteIfExists(lease.link()); // the folder may have moved on since the last run
    }

    private Path serverState() {
        return subscription.folderPath().resolve(SubscribedFolder.OWN_FOLDER, "server");
    }

    private void endSubscription() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            Optional<AgentService> agent = agent();
            if (agent.isPresent()) agent.get().subscriptions().endSupervised(subscription);
        } catch (AgentException | IOException e) {
            log.debug("the agent will end the subscription with its lease: {}", e.getMessage());
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    private void watch() throws InterruptedException {
        long seen = 0;
        while (true) {
            try {
                Optional<AgentService> agent = agent();
                if (agent.isPresent()) seen = showAndAwaitChange(agent.get().subscriptions(), seen);
                else keepCurrentAtServer();
            } catch (AgentException | IOException e) {
                log.debug(
                        "cannot watch {}: {}",
                        subscription.folder(),
                        e.getMessage()); // the attacher warns of a lost agent
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private long showAndAwaitChange(SubscriptionsService subscriptions, long seen)
            throws AgentException, IOException, InterruptedException {
        subscriptions.list().stream()
                .filter(status -> status.subscription().equals(subscription))
                .forEach(lines::show);
        return subscriptions.awaitChange(seen, CALL_TIMEOUT.toMillis() / 2);
    }

    /** Lets the server go back if the agent has ended during a switch. The next agent repeats that switch. */
    private void keepCurrentAtServer() throws AgentException, IOException {
        Long version = AttachPoint.versionAt(lease.link()).orElse(null);
        if (version == null
                || !Files.exists(lease.link())
                || SubscribedFolder.linksTo(subscription.folderPath(), version)) return;
        TagPattern tag = subscription.pattern();
        try (SubscribedFolder folder = SubscribedFolder.open(
                subscription.folderPath(),
                tag.of(Objects.requireNonNull(tag.name())).artifact())) {
            folder.link(version);
        }
    }

    private MetricsServer serveMetrics(int port, Attacher attacher) throws AgentException {
        Optional<String> site =
                invocation.config().site(invocation.surroundings().environment());
        MetricsServer server =
                MetricsServer.startBesideAgent(new InetSocketAddress(port), () -> findMetrics(site), attacher::isReady);
        lines.say(Advice.of("the metrics are at " + server.url()));
        return server;
    }

    private Optional<AgentMetrics> findMetrics(Optional<String> site) throws AgentException, IOException {
        AgentService agent = agent().orElse(null);
        if (agent == null) return Optional.empty();
        AgentStatus status = agent.status();
        return Optional.of(new AgentMetrics(agent, Optional::empty, () -> isOnline(status), () -> site));
    }

    private static boolean isOnline(AgentStatus status) {
        return status.trackerState().equals(AgentStatus.CONNECTED);
    }

    /** Looks the agent up anew, since it may have been restarted. */
    private Optional<AgentService> agent() throws IOException {
        return invocation.agent().address().map(address -> new LocalApiClient(address, CALL_TIMEOUT).agent());
    }
}
