package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.tracker.MemberClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the tracker this machine's site and free disk space while the agent runs, for the operator's list of members. */
@NullMarked
public final class StatusReporter implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StatusReporter.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Agent agent;
    private final PeerName self;
    private final TrackerClient tracker;
    private final Supplier<Optional<String>> site;
    private final Path store;
    private final Thread thread = Supervisor.unstarted("status reporter", this::run);

    private StatusReporter(Agent agent, PeerName self, Invocation invocation) {
        Home home = invocation.home();
        this.agent = agent;
        this.self = self;
        this.tracker = invocation.tracker();
        // Read for each report, because "join --site" changes it while the agent runs.
        this.site = () -> Config.read(home, invocation.surroundings().userHome())
                .site(invocation.surroundings().environment());
        this.store = home.file(HomeFile.STORE);
    }

    public static StatusReporter start(Agent agent, PeerName self, Invocation invocation) {
        StatusReporter reporter = new StatusReporter(agent, self, invocation);
        reporter.thread.start();
        return reporter;
    }

    /** The usable space on the fullest of the folders' volumes; null if none of them exists. */
    public static @Nullable Long freeBytes(List<Path> folders) {
        return folders.stream()
                .filter(Files::isDirectory)
                .map(DiskRoom::freeBytes)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() throws InterruptedException {
        while (true) {
            if (agent.isOnline()) report();
            Thread.sleep(INTERVAL);
        }
    }

    private void report() {
        try {
            List<Path> folders = new ArrayList<>(List.of(store));
            agent.subscriptions().list().stream()
                    .filter(status -> status.subscription().bucket().isEmpty())
                    .forEach(subscription -> folders.add(Path.of(subscription.folder())));
            new MemberClient(tracker)
                    .report(self, new MemberClient.Status(site.get().orElse(null), freeBytes(folders)));
        } catch (IOException | CommandFailure e) {
            log.debug("Cannot report this machine's status: {}", e.getMessage());
        }
    }
}
