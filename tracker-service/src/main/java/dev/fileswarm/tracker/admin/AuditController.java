package dev.fileswarm.tracker.admin;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditEntry;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the audit log. */
@Tag(name = "operator")
@RestController
class AuditController {
    private final AuditLog audit;

    AuditController(AuditLog audit) {
        this.audit = audit;
    }

    @Operation(operationId = "listAuditEntries", summary = "Read the audit log", description = "Newest first.")
    @Fails(ErrorCode.NOT_ALLOWED)
    @GetMapping("/api/v1/audit")
    Page<AuditEntry> list(
            @Parameter(description = "Only entries by or about this member, or about its artifacts.")
                    @RequestParam(required = false)
                    @Nullable
                    PeerName name,
            @Parameter(description = "Only this action, such as `join`, `ban` or `push`.")
                    @RequestParam(required = false)
                    @Nullable
                    String action,
            @Parameter(description = "The `next` cursor of the previous page.")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        Peers.requireOperator(caller);
        return audit.list(name, action == null ? null : parse(action), after, limit);
    }

    private static AuditAction parse(String text) {
        for (AuditAction action : AuditAction.values()) {
            if (action.text().equals(text)) return action;
        }
        String known = Stream.of(AuditAction.values()).map(AuditAction::text).collect(Collectors.joining(", "));
        throw ProblemException.invalid("action", "must be one of " + known);
    }
}
