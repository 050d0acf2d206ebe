package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.peer.CallerSession;
import dev.fileswarm.tracker.peer.Connectivity;
import dev.fileswarm.tracker.peer.HeartbeatAnswer;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.PeerView;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.address.PeerPort;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.peer.member.InvitationRotation;
import dev.fileswarm.tracker.peer.member.InvitationRotation.Replacements;
import dev.fileswarm.tracker.peer.member.Removal;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "peers", description = "Registration, presence and addresses.")
@RestController
@RequestMapping("/api/v1/peers")
class PeerController {
    private static final String IP_ADDRESS = "^[0-9A-Fa-f:.]{2,45}$";

    private final Accounts accounts;
    private final Directory directory;
    private final Addresses addresses;
    private final Peers peers;
    private final Blocks blocks;
    private final Connectivity connectivity;
    private final Removal removal;
    private final InvitationRotation rotation;
    private final AuditLog audit;

    PeerController(
            Accounts accounts,
            Directory directory,
            Addresses addresses,
            Peers peers,
            Blocks blocks,
            Connectivity connectivity,
            Removal removal,
            InvitationRotation rotation,
            AuditLog audit) {
        this.accounts = accounts;
        this.directory = directory;
        this.addresses = addresses;
        this.peers = peers;
        this.blocks = blocks;
        this.connectivity = connectivity;
        this.removal = removal;
        this.rotation = rotation;
        this.audit = audit;
    }

    record AddressRequest(
            @PeerPort @Schema(description = "1024 to 65535, or 0 for none. Omit to keep the current port.")
            Integer tcpPort,

            @PeerPort @Schema(description = "1024 to 65535, or 0 for none. Omit to keep the current port.")
            Integer udpPort,

            @Size(max = 253)
            @Schema(
                    description =
                            "A host name or IP address to advertise until the next sign-in. The tracker verifies it by"
                                    + " connecting to the TCP port and checking the key. Empty to clear; omit to keep.")
            String host) {}

    record ExtraAddressesRequest(
            @NotNull
            @Size(max = 8)
            @ArraySchema(
                    arraySchema =
                            @Schema(description = "IPv4 or IPv6 addresses of the caller's machine; empty to clear."),
                    schema = @Schema(pattern = IP_ADDRESS, example = "192.0.2.7"))
            List<@NotNull @Pattern(regexp = IP_ADDRESS, message = "must be an IP address") String> addresses) {}

    record HeartbeatRequest(
            @Schema(description = "From the latest announcement sent. Informational only.")
            Long epoch,

            @Schema(description = "From the latest announcement sent. Informational only.")
            Long sequence) {}

    @Operation(
            operationId = "registerPeer",
            summary = "Register a name",
            description = "Returns a `token` for the other operations. If the name is taken, choose another. A closed "
                    + "tracker also needs `joinSecret`.\n\n"
                    + "With a key, sign a challenge for the purpose `register`. The name then belongs to that key "
                    + "until it is deregistered, and registering it again signs in (200). A name without a key can "
                    + "read and send messages, cannot serve files, and expires after 24 hours without use. An ephemeral "
                    + "invitation appends a suffix to the name, so use the name in the response.")
    @Fails({
        ErrorCode.NAME_INVALID,
        ErrorCode.NAME_TAKEN,
        ErrorCode.CHALLENGE_INVALID,
        ErrorCode.CHALLENGE_EXPIRED,
        ErrorCode.CHALLENGE_USED,
        ErrorCode.BAD_SIGNATURE,
        ErrorCode.JOIN_SECRET_REQUIRED,
        ErrorCode.JOIN_SECRET_WRONG,
        ErrorCode.INVITATION_EXPIRED,
        ErrorCode.INVITATION_USED_UP,
        ErrorCode.INVITATION_REVOKED,
        ErrorCode.NAME_NOT_REUSABLE,
        ErrorCode.SUCCESSION_REQUIRED,
        ErrorCode.AGENT_TOO_OLD,
        ErrorCode.BANNED
    })
    @ApiResponse(responseCode = "201", description = "Registered and signed in.")
    @ApiResponse(responseCode = "200", description = "The caller already owned the name, and is signed in.")
    @PostMapping
    ResponseEntity<SessionView> register(@Valid @RequestBody RegisterRequest request, CallerHost host, Caller caller) {
        Accounts.Registered registered = accounts.register(request, host, caller);
        return ResponseEntity.status(registered.created() ? HttpStatus.CREATED : HttpStatus.OK)
                .body(registered.session());
    }

    @Operation(operationId = "listPeers", summary = "List peers")
    @GetMapping
    Page<PeerView> list(
            @Parameter(description = "Return only online peers (true) or only offline peers (false).")
                    @RequestParam(required = false)
                    Boolean online,
            @Parameter(
                            description = "Return only peers seen within this period, in seconds or as an ISO 8601"
                                    + " duration such as PT10M.")
                    @RequestParam(required = false)
                    String since,
            @Parameter(description = "The `next` cursor of the previous page.") @RequestParam(required = false)
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        String afterName = Cursor.PEERS.key(after);
        return directory
                .list(online, Since.parse(since), afterName, limit, blocks.sightOf(caller))
                .map(peer -> PeerView.of(peer, caller.signedIn()));
    }

    @Operation(operationId = "getPeer", summary = "Get a peer")
    @Fails(ErrorCode.UNKNOWN_PEER)
    @GetMapping("/{name}")
    PeerView get(@PathVariable PeerName name, Caller caller) {
        PeerInfo peer = peers.recalled(name);
        return PeerView.of(blocks.sightOf(caller).see(peer), connectivity.seenBy(caller), caller.signedIn());
    }

    @Operation(
            operationId = "updateAddresses",
            summary = "Change your ports and host",
            description = "Omitted fields are unchanged. The source address of your connection is always listed.")
    @Fails({
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.HOST_NOT_VERIFIED,
        ErrorCode.TOO_MANY
    })
    @PatchMapping("/{name}")
    PeerView update(
            @PathVariable PeerName name, @Valid @RequestBody AddressRequest request, Caller caller, CallerHost host) {
        requireOwn(name, caller);
        return PeerView.of(addresses.update(name, request, host), true);
    }

    @Operation(
            operationId = "setExtraAddresses",
            summary = "Advertise more of your IP addresses",
            description =
                    "For addresses that the tracker cannot observe, such as those of the other IP version. The tracker"
                            + " connects to your TCP port at each, and lists those where your key answers until the next sign-in.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED, ErrorCode.NO_KEY, ErrorCode.TOO_MANY})
    @PutMapping("/{name}/addresses")
    PeerView setExtraAddresses(
            @PathVariable PeerName name, @Valid @RequestBody ExtraAddressesRequest request, Caller caller) {
        requireOwn(name, caller);
        return PeerView.of(addresses.claimExtra(name, request.addresses()), true);
    }

    @Operation(
            operationId = "heartbeat",
            summary = "Renew your lease",
            description =
                    "Keeps the peer online for 30 seconds; send one every 10 seconds. An announcement also renews "
                            + "the lease.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED})
    @PostMapping("/{name}/heartbeat")
    HeartbeatAnswer heartbeat(
            @PathVariable PeerName name,
            @Valid @RequestBody(required = false) HeartbeatRequest request,
            Caller caller,
            CallerHost host,
            CallerSession session) {
        requireOwn(name, caller);
        return peers.heartbeat(name, host, session);
    }

    @Operation(
            operationId = "deregisterPeer",
            summary = "Deregister a name",
            description = "Releases your own name, or any name for an operator, and removes its offers, holdings and "
                    + "tokens. Can be repeated with the revoked token until the name is registered again. "
                    + "For an operator, the invitation that the machine joined by is replaced first.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED})
    @ApiResponse(responseCode = "200", description = InvitationRotation.REPLACED)
    @ApiResponse(responseCode = "204", description = InvitationRotation.NONE_REPLACED, content = @Content)
    @DeleteMapping("/{name}")
    ResponseEntity<Replacements> deregister(
            @PathVariable PeerName name,
            @Parameter(description = InvitationRotation.KEEP) @RequestParam(defaultValue = "false")
                    boolean keepInvitation,
            Caller caller,
            @Parameter(hidden = true) @AuthenticationPrincipal OAuth2AuthenticatedPrincipal principal) {
        if (name.equals(principal.getAttribute(TokenIntrospector.LEFT)) && removal.repeat(name))
            return Replacements.NONE.toResponse();
        if (!caller.operator()) requireOwn(name, caller);
        Replacements replaced = caller.operator() && !keepInvitation ? rotation.replaceFor(name) : Replacements.NONE;
        boolean wasMember = caller.operator() ? removal.expel(name) : removal.remove(name);
        if (!wasMember) throw Presence.unknown(name);
        audit.record(caller.operator() ? AuditAction.REMOVE : AuditAction.LEAVE, name.value(), null);
        return replaced.toResponse();
    }

    static void requireOwn(PeerName name, Caller caller) {
        PeerName own = Peers.nameOf(caller);
        if (!own.equals(name))
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED, "You are signed in as '" + own + "' and cannot change '" + name + "'.");
    }
}
