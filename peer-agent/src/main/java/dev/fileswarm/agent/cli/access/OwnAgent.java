package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentSettings;
import dev.fileswarm.agent.app.daemon.PortSettings;
import dev.fileswarm.agent.app.localapi.LocalApi;
import dev.fileswarm.agent.app.page.WebPage;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.bucket.archive.BucketSettings;
import dev.fileswarm.agent.cli.home.BoundedLog;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.ConfiguredFingerprints;
import dev.fileswarm.agent.cli.home.ConfiguredSubscriptions;
import dev.fileswarm.agent.cli.home.DiskSettings;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.home.HomeOwner;
import dev.fileswarm.agent.cli.home.PortRange;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.download.stream.StreamReaders;
import dev.fileswarm.agent.folder.served.CacheBudget;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.offer.SessionKeeper;
import dev.fileswarm.agent.peer.transfer.Compression;
import dev.fileswarm.agent.peer.transport.FileModes;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Starts the agent of a home within the process of a command. */
public final class OwnAgent {
    private OwnAgent() {}

    /**
     * @param ports where to listen, and what others are told; null for what the settings say, else any free port
     * @param limits what was said of them on the command line
     * @param lines takes what the agent has to say while it runs
     */
    public static Agent start(
            Invocation invocation,
            PeerName name,
            PortRange ports,
            String bind,
            LimitOptions limits,
            Consumer<Advice> lines)
            throws IOException, AgentException {
        return start(invocation, settings(invocation, name, ports, bind, limits, List.of()), lines);
    }

    public static Agent start(Invocation invocation, AgentSettings settings, Consumer<Advice> lines)
            throws IOException, AgentException {
        Home home = invocation.home();
        HomeOwner.refuseAgentAsRoot(home, invocation.surroundings().environment());
        PrivateFiles.createFolder(home.folder());
        SharedHome.refuse(home);
        List<BoundedLog> logs =
                List.of(new BoundedLog(home.file(HomeFile.AGENT_LOG)), new BoundedLog(home.file(HomeFile.SERVICE_LOG)));
        return Agent.start(
                settings,
                invocation.tracker(),
                new FileSessionKeeper(new SessionFile(home.file(HomeFile.SESSION))),
                new AgentLog(line -> {
                    lines.accept(line);
                    logs.forEach(BoundedLog::bound);
                }),
                Clock.system());
    }

    /** The settings that an agent would start with. Fails if any of them is invalid. */
    public static AgentSettings settings(Invocation invocation, PeerName name) {
        return settings(invocation, name, null, null, LimitOptions.NONE, List.of());
    }

    /** Like {@link #settings(Invocation, PeerName)}, with the options and subscriptions of a command line. */
    public static AgentSettings settings(
            Invocation invocation,
            PeerName name,
            PortRange ports,
            String bind,
            LimitOptions limits,
            List<Subscription> given) {
        Home home = invocation.home();
        Config config = invocation.config();
        home.secretFiles().forEach(FileModes::undoFsGroup);
        config.site(invocation
                .surroundings()
                .environment()); // fails for an invalid label, which the status reporter would only log
        return new AgentSettings(
                name,
                home.folder(),
                ConfiguredFingerprints.read(config),
                Enrollment.secretsForAgent(invocation),
                bind != null
                        ? Optional.of(address(bind, () -> "--bind"))
                        : config.text("bind").map(text -> address(text, () -> config.locate("bind"))),
                ports != null ? listening(ports) : forwarded(PortRange.configured(config), config.port("tcp-port")),
                ports != null
                        ? listening(ports)
                        : forwarded(PortRange.configuredForUdp(config), config.port("udp-port")),
                config.text("host"),
                limits.orConfigured(config),
                config.choice("compression", Compression.class).orElse(Compression.AUTO),
                subscriptions(invocation, given),
                DiskSettings.folders(config, invocation.surroundings().userHome()),
                DiskSettings.reservedSpace(config),
                invocation.isJob() ? 0 : size(config, "push-cache-size", CacheBudget.DEFAULT_BYTES),
                invocation.isJob() ? HistorySize.OFF : historySize(config),
                new BucketSettings(invocation.surroundings().environment(), bucketCacheBytes(config)),
                size(config, "stream-cache-size", StreamReaders.DEFAULT_CACHE_BYTES),
                "fileswarm " + Program.version());
    }

    private static List<Subscription> subscriptions(Invocation invocation, List<Subscription> given) {
        List<Subscription> all = new ArrayList<>(ConfiguredSubscriptions.read(
                invocation.config(), invocation.surroundings().userHome()));
        for (Subscription subscription : given) {
            if (all.stream().anyMatch(subscription::conflictsWith))
                throw CommandFailure.usage(
                        invocation.home().file(HomeFile.CONFIG) + " already has a subscription with this tag or folder",
                        Advice.of("remove it there, or follow it with: ").command("peer"));
            all.add(subscription);
        }
        return all;
    }

    private static long size(Config config, String key, long defaultBytes) {
        return config.text(key)
                .map(text -> Sizes.parse(text, config.locate(key)))
                .orElse(defaultBytes);
    }

    public static HistorySize historySize(Config config) {
        String key = "history-size";
        return config.text(key).isEmpty() ? HistorySize.DEFAULT : HistorySize.of(size(config, key, 0));
    }

    private static long bucketCacheBytes(Config config) {
        String key = "bucket-cache-size";
        long bytes = config.text(key)
                .map(text -> Sizes.parse(text, config.locate(key)))
                .orElse(BucketSettings.DEFAULT_CACHE_BYTES);
        if (bytes < BucketSettings.MIN_CACHE_BYTES)
            throw config.invalid(key, "it must be at least " + Sizes.of(BucketSettings.MIN_CACHE_BYTES));
        return bytes;
    }

    /** Opens the agent to other commands of the home and to the browser. */
    public static LocalApi serve(Agent agent, Invocation invocation) throws IOException {
        Home home = invocation.home();
        Path guarded = Objects.requireNonNullElse(home.shared(), home.folder());
        WebPage page = new WebPage(
                agent,
                agent.monitor(),
                home.folder(),
                guarded,
                new ConfiguredLimits(home),
                new GuestGateway(invocation));
        return LocalApi.start(agent, home.file(HomeFile.AGENT_ADDRESS), page);
    }

    private static PortSettings listening(PortRange range) {
        return forwarded(range, Optional.empty());
    }

    private static PortSettings forwarded(PortRange range, Optional<Integer> from) {
        return new PortSettings(range.first(), range.last(), from.orElse(0));
    }

    private static InetAddress address(String text, Supplier<String> where) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw CommandFailure.usage(
                    "invalid address \"" + text + "\" for " + where.get(),
                    "use an address of this machine, or omit it to listen on all");
        }
    }

    /** Shares the session with other commands of the home. */
    private record FileSessionKeeper(SessionFile file) implements SessionKeeper {
        @Override
        public Optional<String> credential() {
            try {
                return file.credential();
            } catch (IOException e) {
                return Optional.empty(); // the key signs in again
            }
        }

        @Override
        public void signedIn(Session session) throws IOException {
            file.signedIn(session);
        }

        @Override
        public void renewed(Lease lease) throws IOException {
            file.renewed(lease);
        }
    }
}
