package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.AgentSettings;
import dev.fileswarm.agent.app.daemon.DuplicateIdentity;
import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.app.daemon.PortSettings;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.BackgroundAgent;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Member;
import dev.fileswarm.agent.peer.transport.tcp.FreePort;
import dev.fileswarm.agent.peer.transport.tcp.MachineAddresses;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.ConnectivityService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.TrackerInfo;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The {@code ports} check of {@code doctor}: whether this machine and the others can connect, in either direction. */
@NullMarked
final class Reachability {
    static final String ABOUT = "ports";
    private static final String UNREACHABLE = "other machines cannot connect to this one";

    /** An agent that has just started is still advertising its addresses. */
    private static final int MAX_POLLS = 10;

    private static final int MAX_SIGN_IN_POLLS = 50;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Invocation invocation;
    private final Member member;
    private final AgentSettings settings;
    private final @Nullable TrackerInfo tracker;

    /** The tracker is null if it is unreachable or this home is not signed in there. */
    Reachability(Invocation invocation, AgentSettings settings, @Nullable TrackerInfo tracker) {
        this.invocation = invocation;
        this.member = invocation.member();
        this.settings = settings;
        this.tracker = tracker;
    }

    Finding check() throws IOException, AgentException, InterruptedException {
        Optional<AgentService> agent = invocation.agent().running();
        return agent.isPresent() ? ofRunning(agent.get()) : ofStopped();
    }

    private Finding ofStopped() throws IOException {
        InetAddress bind = settings.bind().orElse(null);
        if (bind != null && FreePort.find(bind, 0, 0).isEmpty()) {
            return wrong(
                    "cannot listen on " + bind.getHostAddress(),
                    "it is not an address of this machine",
                    "correct " + invocation.config().locate("bind"));
        }
        PortSettings ports = settings.tcp();
        OptionalInt free = FreePort.find(bind, ports.first(), ports.last());
        if (free.isEmpty()) {
            return wrong(
                    "no port from " + ports.first() + " to " + ports.last() + " is free",
                    "other programs are using them",
                    "set a larger \"port-range\" in " + invocation.home().file(HomeFile.CONFIG));
        }
        if (bind != null && bind.isLoopbackAddress() && settings.host().isEmpty() && mayHaveRemoteMembers()) {
            return wrong(
                    UNREACHABLE,
                    "the agent is set to listen on " + bind.getHostAddress() + " only",
                    "remove " + invocation.config().locate("bind"));
        }
        Optional<String> service = BackgroundAgent.service(invocation);
        if (service.isPresent()) {
            return wrong(
                    "the system service is not running",
                    "this machine gets no updates, and serves nothing",
                    "sudo systemctl start " + service.get());
        }
        if (tracker != null && hasOffers()) {
            return wrong(
                    "the agent is not running",
                    "nobody can download the files that you offer from this machine",
                    Advice.of("start it: ").command("peer"));
        }
        return Finding.fine(ABOUT, "not tested: the agent is not running");
    }

    private Finding ofRunning(AgentService agent) throws IOException, AgentException, InterruptedException {
        AgentStatus status = statusAfterSignIn(agent);
        if (Boolean.TRUE.equals(status.duplicateIdentity())) {
            return wrong(
                    DuplicateIdentity.problem(status.name()),
                    DuplicateIdentity.CAUSE,
                    DuplicateIdentity.cure(status.name()));
        }
        if (tracker == null) return Finding.fine(ABOUT, "the agent listens on " + StatusCommand.ports(status));
        Optional<Finding> denied = PlatformCheck.ofAgentWithoutRoute(Platform.current(), status.trackerState());
        if (denied.isPresent()) return denied.get();
        List<PeerEndpoint> listed = listing();
        if (listed.stream().allMatch(address -> address.tcpPort() == 0)) {
            return wrong(
                    "the tracker has no address for this machine",
                    "the agent is not online",
                    Advice.ofCommand("status"));
        }
        if (isLocalOnly(listed) && mayHaveRemoteMembers()) {
            for (int polls = 0; polls < MAX_POLLS && isLocalOnly(listed); polls++) {
                Thread.sleep(POLL_INTERVAL);
                listed = listing();
            }
            if (isLocalOnly(listed)) return localOnly(listed.getFirst());
        }
        Optional<ConnectivityService.Paths> paths = agent.connectivity().testIfClosed();
        if (paths.isPresent()) return closed(paths.get());
        PeerEndpoint reached = verify(listed);
        Optional<Finding> isolated = otherIpVersion(listed);
        if (isolated.isPresent()) return isolated.get();
        String reachable = listed.stream()
                .dropWhile(address -> !address.equals(reached))
                .flatMap(address -> address.dialable().stream())
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return Finding.fine(
                ABOUT, "reachable at " + reachable + (reached.isLoopback() ? " (tested from this machine only)" : ""));
    }

    /** An agent takes commands before the tracker has answered it, and has no address there until then. */
    private AgentStatus statusAfterSignIn(AgentService agent) throws IOException, AgentException, InterruptedException {
        AgentStatus status = agent.status();
        for (int polls = 0; tracker != null && polls < MAX_SIGN_IN_POLLS; polls++) {
            if (!status.trackerState().equals(AgentStatus.SIGNING_IN)) break;
            Thread.sleep(POLL_INTERVAL);
            status = agent.status();
        }
        return status;
    }

    private Finding closed(ConnectivityService.Paths paths) {
        if (!paths.unreachable().isEmpty()) {
            String found = "no path to " + paths.describeUnreachable();
            String why = "this machine is behind NAT or a firewall, and cannot connect there either";
            String advice =
                    "set \"port-range\" on one side and open or forward that port, or subscribe a machine that both sides can reach, with --archive";
            boolean isIsolated = paths.connected() == null && paths.untried() == 0;
            return isIsolated ? wrong(found, why, advice) : Finding.caution(ABOUT, found, why, advice);
        }
        String summary = "behind NAT or a firewall, so it serves by connecting out ("
                + (paths.connected() == null
                        ? "not tested: no other agent is online"
                        : "tested with " + paths.connected())
                + ")";

        if (settings.host().isEmpty() && settings.tcp().forwarded() == 0) return Finding.fine(ABOUT, summary);
        return Finding.caution(
                ABOUT,
                summary,
                "the tracker cannot connect to the host or port that the settings advertise",
                "check the port forwarding, or remove \"host\" and \"tcp-port\" from "
                        + invocation.home().file(HomeFile.CONFIG));
    }

    /** Has the tracker connect to the first address, or else to the others: the first may be that of a proxy. */
    private PeerEndpoint verify(List<PeerEndpoint> listed) throws IOException {
        PeerEndpoint first = listed.getFirst();
        try {
            member.write(client -> client.update(settings.name(), first.tcpPort(), null, first.host()));
            return first;
        } catch (TrackerProblemException e) {
            List<String> extra = listed.stream()
                    .skip(1)
                    .filter(Reachability::isOfThisMachine)
                    .map(PeerEndpoint::host)
                    .toList();
            if (!e.is(ProblemCode.HOST_NOT_VERIFIED)
                    || extra.isEmpty()
                    || !invocation.tracker().usesProxy()) throw e;
            return member.write(client -> client.setExtraAddresses(settings.name(), extra)).addresses().stream()
                    .filter(address -> extra.contains(address.host()))
                    .findFirst()
                    .orElseThrow(() -> e);
        }
    }

    private Finding localOnly(PeerEndpoint listed) {
        return wrong(
                UNREACHABLE,
                "it is listed only at " + listed.host()
                        + ": the agent listens on loopback, or reaches the tracker through a tunnel or a proxy",
                "check \"bind\" and --bind, or set \"host\" in "
                        + invocation.home().file(HomeFile.CONFIG) + "; then restart the agent");
    }

    /** Finds an online agent that has no IP version in common with this one. */
    private Optional<Finding> otherIpVersion(List<PeerEndpoint> listed) throws IOException {
        Set<String> own = ipVersions(listed);
        if (own.size() != 1) return Optional.empty();
        return online().stream()
                .filter(peer -> ipVersions(peer.addresses()).size() == 1
                        && !ipVersions(peer.addresses()).equals(own))
                .findFirst()
                .map(peer -> Finding.caution(
                        ABOUT,
                        peer.name() + " may be unable to connect to this machine",
                        "this machine is listed only with "
                                + own.iterator().next() + ", and " + peer.name()
                                + " only with "
                                + ipVersions(peer.addresses()).iterator().next(),
                        "give one of the two machines both IP versions, and let the tracker connect to it over both"));
    }

    /** Empty if that cannot be told, as for a host name. */
    private static Set<String> ipVersions(List<PeerEndpoint> addresses) {
        if (addresses.stream().anyMatch(address -> address.ipAddress().isEmpty())) return Set.of();
        return addresses.stream()
                .filter(address -> address.tcpPort() != 0 && !address.isLoopback())
                .map(address -> address.host().contains(":") ? "IPv6" : "IPv4")
                .collect(Collectors.toSet());
    }

    /** A tracker that serves the network is closed by default; an open one shows it by having a remote member. */
    private boolean mayHaveRemoteMembers() throws IOException {
        if (tracker == null) return false;
        return !tracker.open()
                || online().stream()
                        .map(PeerInfo::addresses)
                        .anyMatch(addresses ->
                                !addresses.isEmpty() && addresses.stream().noneMatch(PeerEndpoint::isLoopback));
    }

    private boolean hasOffers() throws IOException {
        if (HomeLock.isHeld(settings.home())) return false; // a download's own agent serves meanwhile
        PeerName self = settings.name();
        return !member.read(client -> client.offers(OfferFilter.named(null, self), null, 1))
                .items()
                .isEmpty();
    }

    private List<PeerEndpoint> listing() throws IOException {
        return member.write(client -> client.peer(settings.name())).addresses();
    }

    private List<PeerInfo> online() throws IOException {
        return member.write(client -> client.peers(true, null, null, Page.MAX_LIMIT))
                .items();
    }

    private static boolean isLocalOnly(List<PeerEndpoint> addresses) {
        return !addresses.isEmpty() && addresses.stream().allMatch(PeerEndpoint::isLoopback);
    }

    private static boolean isOfThisMachine(PeerEndpoint address) {
        return address.ipAddress().filter(MachineAddresses.routable()::contains).isPresent();
    }

    private static Finding wrong(String found, String why, String whatToTry) {
        return wrong(found, why, Advice.of(whatToTry));
    }

    private static Finding wrong(String found, String why, Advice whatToTry) {
        return Finding.wrong(ABOUT, found, why, whatToTry);
    }
}
