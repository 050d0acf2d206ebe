package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets an agent warn its user before a quota is used up. */
@NullMarked
@Tag(name = "sessions", description = "Signing in and out.")
@RestController
class QuotaController {
    private final List<QuotaUsage> usages;
    private final Limits limits;
    private final Peers peers;

    @Schema(name = "Quotas")
    record View(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            List<Item> quotas) {}

    @Schema(name = "Quota")
    record Item(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "holdings-per-peer")
            String name,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            long used,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            long limit) {}

    QuotaController(List<QuotaUsage> usages, Limits limits, Peers peers) {
        this.usages = usages;
        this.limits = limits;
        this.peers = peers;
    }

    @Operation(
            operationId = "getQuotas",
            summary = "Read how much of your quotas you use",
            description = "Covers offers, holdings, artifacts and versions.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @GetMapping("/api/v1/sessions/current/quotas")
    View get(Caller caller) {
        Membership member = Membership.of(peers.member(caller));
        return new View(usages.stream()
                .flatMap(usage -> usage.usedBy(member).entrySet().stream())
                .sorted(Map.Entry.comparingByKey())
                .map(used -> new Item(Limits.nameOf(used.getKey()), used.getValue(), limits.most(used.getKey())))
                .toList());
    }
}
