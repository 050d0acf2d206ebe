package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ArtifactIds;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** What a subscriber does: it subscribes, reads its assignments and reports. */
@Tag(name = RolloutController.SECTION, description = RolloutController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1")
class SubscriberController {
    private final Subscriptions subscriptions;
    private final Assignments assignments;
    private final Reports reports;
    private final Peers peers;
    private final Blocks blocks;

    SubscriberController(
            Subscriptions subscriptions, Assignments assignments, Reports reports, Peers peers, Blocks blocks) {
        this.subscriptions = subscriptions;
        this.assignments = assignments;
        this.reports = reports;
        this.peers = peers;
        this.blocks = blocks;
    }

    @Operation(
            operationId = "replaceSubscriptions",
            summary = "Replace your subscriptions",
            description = "Replaces the whole set. Neither the owner nor the artifact needs to exist yet.")
    @Fails({ErrorCode.NAME_INVALID, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @PutMapping("/subscriptions")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void replace(@Valid @RequestBody SubscriptionsRequest request, Caller caller) {
        subscriptions.replace(
                Membership.of(peers.member(caller)), request.subscriptions(), request.attachable(), request.archived());
    }

    @Operation(
            operationId = "listSubscriptions",
            summary = "List subscriptions",
            description = "By peer. A short page need not be the last: follow 'next' until it is null.")
    @GetMapping("/subscriptions")
    Page<SubscriptionView> list(
            @Parameter(description = "The subscriber.") @RequestParam(required = false) @Nullable PeerName peer,
            @RequestParam(required = false) @Nullable PeerName owner,
            @Parameter(description = "An artifact's name. Subscriptions to all of an owner's artifacts match too.")
                    @RequestParam(required = false)
                    @Nullable
                    String name,
            @Parameter(
                            description =
                                    "A group of the subscriber, in lower case. With owner and name, only readers match.")
                    @RequestParam(required = false)
                    @Nullable
                    String group,
            @Parameter(description = RolloutController.AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        if (name != null) ArtifactIds.requireValidName(name);
        return subscriptions.list(
                new Subscriptions.Filter(peer, owner, name, group), after, limit, caller, blocks.sightOf(caller));
    }

    @Operation(
            operationId = "listAssignments",
            summary = "List your assignments",
            description = "One for each existing tag that your subscriptions cover, by owner, name and tag.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @GetMapping("/assignments")
    Page<AssignmentView> assignments(
            @Parameter(description = RolloutController.AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        return assignments.page(peers.recallMembership(caller), after, limit, blocks.sightOf(caller));
    }

    @Operation(
            operationId = "reportStates",
            summary = "Report your state in rollouts",
            description =
                    "Each item replaces your last report about its tag. Items about tags that do not exist, or that you"
                            + " do not subscribe to, are ignored. Send one request at a time.")
    @Fails({ErrorCode.NAME_INVALID, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @PostMapping("/subscriber-reports")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report(@Valid @RequestBody ReportsRequest request, Caller caller) {
        reports.accept(peers.recallMembership(caller), request.reports());
    }
}
