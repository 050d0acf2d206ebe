package dev.fileswarm.tracker.peer.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.address.Network;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.peer.address.PeerPort;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.InetAddress;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Takes an agent's local addresses, and tells it whether it accepts connections. */
@NullMarked
@Tag(name = "peers")
@RestController
class ConnectivityController {
    /** Local addresses are not verified, so they must not direct other agents to the internet, to loopback or to link-local services. */
    private static final List<Network> PRIVATE_RANGES = Stream.of(
                    "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")
            .map(Network::parse)
            .toList();

    private final PeerStore peers;
    private final HostVerifier verifier;
    private final Limits limits;
    private final Clock clock;

    ConnectivityController(PeerStore peers, HostVerifier verifier, Limits limits, Clock clock) {
        this.peers = peers;
        this.verifier = verifier;
        this.limits = limits;
        this.clock = clock;
    }

    record ConnectivityRequest(
            @NotNull
            @Size(max = 4)
            @ArraySchema(
                    arraySchema =
                            @Schema(
                                    description =
                                            "Your IP addresses behind NAT. Anything but a private address is ignored."))
            List<@NotNull @Size(max = 100) String> localHosts,

            @PeerPort @Schema(description = "The TCP port at those addresses (default: your listed port).") @Nullable
            Integer localPort,

            @Schema(description = "Whether the tracker tries to connect to your listed addresses.") @Nullable
            Boolean probe) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "Connectivity")
    record ConnectivityView(
            @Schema(description = "Whether your key answered; absent without a probe.") @Nullable
            Boolean reachable) {}

    @Operation(
            operationId = "reportConnectivity",
            summary = "Report your local addresses, and test your port",
            description =
                    "Members that the tracker sees at your public address also get your local addresses. Unless a probe"
                            + " succeeds, you get a `dial-back` event when a downloader needs you. The report lasts until the next"
                            + " sign-in.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED, ErrorCode.TOO_MANY})
    @PutMapping("/api/v1/peers/{name}/connectivity")
    ConnectivityView report(
            @PathVariable PeerName name,
            @Valid @RequestBody ConnectivityRequest request,
            Caller caller,
            CallerHost host) {
        PeerController.requireOwn(name, caller);
        limits.take(Rate.STATUS_REPORTS_PER_PEER, name.lowerCase());
        PeerDocument peer = peers.find(name).orElseThrow(() -> Presence.unknown(name));
        if (!peers.setLocalAddresses(name, localAddresses(request, peer))) throw Presence.unknown(name);

        PeerInfo info = peer.info(clock.instant());
        if (!Objects.requireNonNullElse(request.probe(), false) || !info.serves()) return new ConnectivityView(null);
        boolean reachable = verifier.reaches(
                peer, info.addresses(), InetAddress.ofLiteral(host.text()).isLoopbackAddress());
        peers.setReachable(peer, reachable);
        return new ConnectivityView(reachable);
    }

    private static List<PeerAddress> localAddresses(ConnectivityRequest request, PeerDocument peer) {
        int port = Objects.requireNonNullElse(request.localPort(), peer.tcpPort());
        if (port == 0) return List.of();
        return request.localHosts().stream()
                .flatMap(text -> Addresses.literal(text).stream())
                .filter(address -> PRIVATE_RANGES.stream().anyMatch(range -> range.contains(address)))
                .distinct()
                .map(address -> new PeerAddress(address.getHostAddress(), port, 0))
                .toList();
    }
}
