package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.Label;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Takes an agent's report about its machine. */
@NullMarked
@Tag(name = "peers")
@RestController
class StatusController {
    private final PeerStore peers;
    private final Limits limits;

    StatusController(PeerStore peers, Limits limits) {
        this.peers = peers;
        this.limits = limits;
    }

    record StatusRequest(
            @Pattern(regexp = Label.FORM, message = Label.RULE)
            @Schema(description = "Overrides the site of the machine's invitation.")
            @Nullable
            String site,

            @Min(0) @Schema(description = "On the fullest volume that the agent writes to.") @Nullable
            Long freeDiskBytes) {}

    @Operation(
            operationId = "reportStatus",
            summary = "Report your site and free disk space",
            description = "Replaces the previous report. Only operators see it, except for the site.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED})
    @PutMapping("/api/v1/peers/{name}/status")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report(@PathVariable PeerName name, @Valid @RequestBody StatusRequest request, Caller caller) {
        PeerController.requireOwn(name, caller);
        limits.take(Rate.STATUS_REPORTS_PER_PEER, name.lowerCase());
        if (!peers.setStatus(name, request.site(), request.freeDiskBytes())) throw Presence.unknown(name);
    }
}
