package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.reader.LocalData;
import dev.fileswarm.agent.download.stream.OnDemandTransfers;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.gateway.http.ArtifactReader;
import dev.fileswarm.agent.gateway.http.ArtifactsRoute;
import dev.fileswarm.agent.gateway.http.FilesRoute;
import dev.fileswarm.agent.gateway.http.GatewayFolder;
import dev.fileswarm.agent.gateway.http.GatewayServer;
import dev.fileswarm.agent.gateway.http.GatewaySettings;
import dev.fileswarm.agent.gateway.http.GuestLinks;
import dev.fileswarm.agent.gateway.http.ModificationTimes;
import dev.fileswarm.agent.gateway.http.OfferedFiles;
import dev.fileswarm.agent.gateway.http.Route;
import dev.fileswarm.agent.gateway.http.ServedArtifacts;
import dev.fileswarm.agent.gateway.http.upload.Drops;
import dev.fileswarm.agent.gateway.http.upload.UploadRoute;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.history.link.GuestLinkSubjects;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.huggingface.api.HubRoutes;
import dev.fileswarm.agent.huggingface.mirror.Mirrors;
import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.peer.transport.tcp.MachineAddresses;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.gateway.GatewayUsage;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.NewGuestLink;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.tracker.ListingClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Assembles an agent's HTTP gateway when it is asked for. An agent without one loads none of its classes. Thread-safe. */
@NullMarked
public final class Gateways implements GatewayService, AutoCloseable {
    /** How long a gateway for links runs without a link. The time lets a command make the first one. */
    static final Duration LINGER = Duration.ofSeconds(30);

    private static final Duration IDLE_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The parts of the agent that a gateway uses. */
    record Parts(
            TrackerClient tracker,
            PeopleService people,
            Artifacts artifacts,
            Library library,
            IndexCache indexes,
            TreeIndexes trees,
            Transfers transfers,
            PeerPool pool,
            Restorer history,
            GuestLinkStore links,
            GuestLinkSubjects linkSubjects,
            UploadFolders uploads) {}

    private record Running(
            GatewaySettings settings,
            Address address,
            GuestLinks links,
            ContentReader reader,
            HubRoutes hub,
            Drops drops,
            GatewayServer server) {}

    private final AgentSettings agent;
    private final Parts parts;

    private final OpenParts opened = new OpenParts();

    private volatile @Nullable Running running;
    private volatile boolean isAgentLongLived;
    private final AtomicInteger linksInProgress = new AtomicInteger();

    /** When the gateway stops unless a link needs it by then; null if it runs as long as the agent. */
    private @Nullable Instant idleDeadline;

    Gateways(AgentSettings agent, Parts parts) {
        this.agent = agent;
        this.parts = parts;
    }

    /** Lets other commands start the gateway, because the agent runs until it is stopped. */
    public void becomeLongLived() {
        isAgentLongLived = true;
    }

    @Override
    public synchronized Address ensureRunning(Options options) throws AgentException, IOException {
        Address address = findOrStart(options);
        idleDeadline = null;
        return address;
    }

    @Override
    public synchronized Address ensureRunningForLinks(Options options) throws AgentException, IOException {
        boolean wasRunning = isRunning();
        Address address = findOrStart(options);
        if (!wasRunning) stopAfterLastLink();
        return address;
    }

    /** Makes the running gateway stop once no link needs it. */
    public synchronized void stopAfterLastLink() {
        idleDeadline = parts.links().now().plus(LINGER);
        // The check runs on a thread of its own, because closing the timers interrupts theirs.
        opened.add(Timers.start("idle gateway"))
                .every(IDLE_CHECK_INTERVAL, () -> Thread.startVirtualThread(this::stopIfIdle));
    }

    /** A download that began before its link expired can finish. */
    synchronized void stopIfIdle() {
        Running gateway = running;
        if (gateway == null || idleDeadline == null) return;
        Instant now = parts.links().now();
        if (linksInProgress.get() > 0
                || !parts.links().live().isEmpty()
                || gateway.server().isAnswering()) {
            idleDeadline = now.plus(LINGER);
        } else if (!now.isBefore(idleDeadline)) {
            gateway.drops().tidy();
            close();
        }
    }

    private Address findOrStart(Options options) throws AgentException, IOException {
        if (!isAgentLongLived) {
            throw ErrorCode.HOME_IN_USE.exception(
                    "a download in the foreground is using this home, and a gateway would end with it",
                    Advice.of("wait for it to finish, or stop it: ").command("stop"));
        }
        GatewaySettings settings = GatewaySettings.of(options);
        Running gateway = running;
        if (gateway == null) return start(settings);
        if (gateway.settings().equals(settings)) return gateway.address();
        // Replacing it would break its downloads, and could drop an option that protects it.
        throw ErrorCode.HOME_IN_USE.exception(
                "the agent already runs a gateway with other options, at "
                        + gateway.address().url() + "/",
                Advice.of("run \"")
                        .command("stop")
                        .and("\" and repeat this command; or add the options to config.toml, such as"
                                + " gateway-trust = [\"NAME\"], and restart the agent"));
    }

    /** Starts the gateway, which runs until it or the agent is closed. */
    public synchronized Address start(GatewaySettings settings) throws AgentException, IOException {
        if (isRunning()) throw new IllegalStateException("the gateway is already running");
        try {
            parts.artifacts().lookup().requireFingerprints(settings.fingerprints());
            GatewayFolder folder = GatewayFolder.open(agent.file(HomeFile.STORE));
            String token = folder.token();
            Path scratch = folder.emptiedScratch();
            ContentReader.Swarm swarm = new ContentReader.Swarm(
                    parts.library(),
                    LocalData.Use.TRUSTED,
                    new OnDemandTransfers(parts.transfers(), FetchOptions.DEFAULT),
                    _ -> {});
            ContentReader reader = opened.add(new ContentReader(
                    folder.cache(),
                    scratch,
                    folder.incoming(),
                    settings.cacheBytes(),
                    agent.room(),
                    settings.bounds().sources(),
                    swarm));
            TreeReader files = opened.add(new TreeReader(
                    reader,
                    new TreeReader.Parts(parts.transfers(), parts.trees()),
                    FetchOptions.givingUpAfter(reader.timeouts().firstByte().toSeconds()),
                    folder.cachedFiles()));
            ServedArtifacts served = new ServedArtifacts(
                    parts.artifacts(),
                    parts.tracker().artifacts(),
                    parts.linkSubjects(),
                    settings.privateArtifacts(),
                    TagReading.of(settings.released()));
            ArtifactReader artifacts =
                    new ArtifactReader(served, files, parts.indexes(), parts.trees(), parts.history(), parts.links());
            OfferedFiles offers = new OfferedFiles(parts.tracker(), parts.people());
            ModificationTimes times = new ModificationTimes(folder.modificationTimes(), InstantSource.system());
            List<PeerName> trusted = settings.trustedBy(agent.name());
            Mirrors mirrors =
                    opened.add(new Mirrors(mirrorParts(reader), folder.mirrorRecords(), trusted, settings.mirror()));
            HubRoutes hub = new HubRoutes(artifacts, trusted, mirrors, times);
            List<Route> routes = List.of(
                    new FilesRoute(offers, reader, times),
                    new ArtifactsRoute(artifacts, new ListingClient(parts.tracker()), times),
                    hub);
            GuestLinks links = new GuestLinks(parts.links(), token, offers, artifacts, parts.uploads()::tellNews);
            Drops drops = opened.add(new Drops(parts.links(), parts.uploads()));
            GatewayServer server = opened.add(GatewayServer.start(
                    settings,
                    token,
                    links,
                    routes,
                    new UploadRoute(drops, settings.bounds().connections() / 2)));
            int port = server.port();
            String url = settings.url() == null ? url(settings, port) : settings.url();

            Address address = new Address(url, port, folder.tokenFile());
            running = new Running(settings, address, links, reader, hub, drops, server);
            return address;
        } finally {
            if (!isRunning()) close();
        }
    }

    private Mirrors.Parts mirrorParts(ContentReader reader) {
        return new Mirrors.Parts(
                agent.name(), parts.tracker(), parts.pool(), parts.artifacts().mirrorSignatures(), reader);
    }

    /** For the wildcard address, names the host that the agent advertises, else the machine's first address, preferably of IPv4. */
    private String url(GatewaySettings settings, int port) {
        String host = settings.bind().getHostAddress();
        if (settings.bind().isAnyLocalAddress()) {
            host = agent.host()
                    .or(() -> MachineAddresses.routable().stream()
                            .min(Comparator.comparing(Inet6Address.class::isInstance))
                            .map(InetAddress::getHostAddress))
                    .orElse("localhost");
        }
        if (host.contains(":") && !host.startsWith("[")) host = "[" + host.replaceFirst("%.*", "") + "]";
        return (settings.tls() == null ? "http://" : "https://") + host + ":" + port;
    }

    @Override
    public List<TrustProblem> checkTrust() {
        Running gateway = running;
        if (gateway == null) return List.of();
        List<TrustProblem> problems = new ArrayList<>();
        for (PeerName name : gateway.settings().trusted()) {
            String required = gateway.settings().fingerprints().get(name);
            try {
                PeerKey key = parts.tracker().peer(name).key();
                if (required != null && (key == null || !required.equals(Fingerprint.of(key))))
                    problems.add(new TrustProblem(name.value(), /* registered= */ true));
            } catch (TrackerException e) {
                if (!(e instanceof TrackerProblemException problem && problem.isUnknownPeer(name.value()))) break;
                problems.add(new TrustProblem(name.value(), /* registered= */ false));
            }
        }
        return Collections.unmodifiableList(problems);
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    Optional<GatewayUsage> usage() {
        return Optional.ofNullable(running)
                .map(gateway -> gateway.reader()
                        .usage(gateway.server().requests(), gateway.hub().misses()));
    }

    long cacheBytes() {
        Running gateway = running;
        return gateway == null ? 0 : gateway.reader().cacheBytes();
    }

    @Override
    public NewGuestLink link(GuestLinkRequest request) throws AgentException, IOException, InterruptedException {
        GuestLinkRecord.Drop drop =
                request.upload() == null ? null : parts.uploads().accept(request.upload());
        Running gateway;
        synchronized (this) {
            gateway = running;
            if (gateway == null) throw GatewayService.notRunning();
            linksInProgress.incrementAndGet();
        }
        GatewaySettings settings = gateway.settings();
        try {
            return gateway.links()
                    .create(
                            request,
                            drop,
                            gateway.address().url(),
                            settings.url() == null && settings.bind().isLoopbackAddress());
        } finally {
            linksInProgress.decrementAndGet();
        }
    }

    @Override
    public List<GuestLink> links() {
        return parts.links().describeLive();
    }

    @Override
    public GuestLink revoke(String word) throws AgentException, IOException {
        return parts.links().revoke(link -> word.equals(link.name()) || word.contains("/links/" + link.id())).stream()
                .findFirst()
                .map(link -> link.describe(0))
                .orElseThrow(() -> ErrorCode.OFFER_NOT_FOUND.exception(
                        "this machine has no such link",
                        Advice.of("only a new token revokes a link of release 0.7.0 or earlier; list the others: ")
                                .command("shares")));
    }

    GuestLinkStore linkStore() {
        return parts.links();
    }

    @Override
    public synchronized void close() {
        running = null;
        idleDeadline = null;
        opened.close();
        parts.artifacts().lookup().requireFingerprints(Map.of());
    }
}
