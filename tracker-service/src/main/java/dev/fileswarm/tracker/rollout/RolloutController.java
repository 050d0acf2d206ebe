package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.RolloutStatus;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.ArtifactIds;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.WriteAccess;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.block.Blocks;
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
import jakarta.validation.constraints.Pattern;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What a publisher does: it watches, promotes and retries rollouts. */
@Tag(name = RolloutController.SECTION, description = RolloutController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1/rollouts")
class RolloutController {
    static final String SECTION = "rollouts";
    static final String DESCRIPTION =
            "Subscriptions to tags, and how far the subscribers have followed each tag's last move.";
    static final String AFTER = "The 'next' of the previous page.";

    private final RolloutQueries queries;
    private final Reconciler reconciler;
    private final MoveHistory history;
    private final TagLookup tags;
    private final WriteAccess access;
    private final Blocks blocks;
    private final Limits limits;
    private final AuditLog audit;
    private final ReadAccess readAccess;

    RolloutController(
            RolloutQueries queries,
            Reconciler reconciler,
            MoveHistory history,
            TagLookup tags,
            WriteAccess access,
            Blocks blocks,
            Limits limits,
            AuditLog audit,
            ReadAccess readAccess) {
        this.queries = queries;
        this.reconciler = reconciler;
        this.history = history;
        this.tags = tags;
        this.access = access;
        this.blocks = blocks;
        this.limits = limits;
        this.audit = audit;
        this.readAccess = readAccess;
    }

    @Operation(
            operationId = "listRollouts",
            summary = "List rollouts",
            description = "By owner, name and tag. Without an owner or a name, only those that have subscribers."
                    + " A short page need not be the last: follow 'next' until it is null.")
    @GetMapping
    Page<RolloutView> list(
            @RequestParam(required = false) @Nullable PeerName owner,
            @Parameter(description = "An artifact's whole name. Case matters.")
                    @RequestParam(required = false)
                    @Nullable
                    String name,
            @RequestParam(required = false)
                    @Pattern(regexp = "running|complete|failed", message = "must be running, complete or failed")
                    @Nullable
                    String status,
            @Parameter(description = AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        if (name != null) ArtifactIds.requireValidName(name);
        RolloutStatus wanted = status == null ? null : RolloutStatus.valueOf(status.toUpperCase(Locale.ROOT));
        return queries.list(
                new RolloutQueries.Filter(owner, name, wanted, readAccess.filterFor(caller)),
                after,
                limit,
                blocks.sightOf(caller));
    }

    @Operation(
            operationId = "getRollout",
            summary = "Get a tag's rollout",
            description = "Every tag has one, even without subscribers.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/{tag}")
    RolloutView get(@PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        return queries.get(visible(TagId.of(owner, name, tag), caller), blocks.sightOf(caller));
    }

    @Operation(
            operationId = "listRolloutSubscribers",
            summary = "List a rollout's subscribers",
            description = "By name.")
    @Fails({ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/{tag}/subscribers")
    Page<SubscriberView> subscribers(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @PathVariable String tag,
            @RequestParam(required = false)
                    @Pattern(
                            regexp = "offline|waiting|downloading|staged|live|failed",
                            message = "must be offline, waiting, downloading, staged, live or failed")
                    @Nullable
                    String state,
            @Parameter(description = AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        State wanted = state == null ? null : State.valueOf(state.toUpperCase(Locale.ROOT));
        TagId id = visible(TagId.of(owner, name, tag), caller);
        boolean controls = access.mayControl(caller, id.artifact());
        return queries.subscribers(
                id, wanted, after, limit, blocks.sightOf(caller), peer -> controls || caller.is(peer));
    }

    @Operation(
            operationId = "listTagMoves",
            summary = "List a tag's recent moves",
            description = "Newest first, in one page: the last " + HistoryDocument.RECENT_MOVES
                    + " moves, and some older good ones. A rollback goes to the newest earlier move that is good.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/{tag}/moves")
    Page<MoveView> moves(
            @PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        return new Page<>(history.list(visible(TagId.of(owner, name, tag), caller)), null);
    }

    @Operation(
            operationId = "retryRollout",
            summary = "Retry a rollout",
            description =
                    "For the owner, writers and operators. Starts the next attempt: failed subscribers try again, agents restart their unhealthy servers, and a"
                            + " halted rollout returns to the phase in which it halted. Offline subscribers lose their places, and a soak starts again.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND})
    @PostMapping("/{owner}/{name}/{tag}/retry")
    RolloutView retry(
            @PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        TagId id = TagId.of(owner, name, tag);
        requireControl(caller, id, "retry");
        RolloutView rollout = view(reconciler.retry(id), id, caller);
        audit.record(AuditAction.RETRY, id.key(), "v" + rollout.version());
        return rollout;
    }

    @Operation(
            operationId = "promoteRollout",
            summary = "Promote a paused or soaking rollout",
            description = "For the owner, writers and operators. Lets the subscribers after the canaries switch,"
                    + " in a pause, in a soak whose canaries are live, or with `noEligibleCanary`."
                    + " Changes nothing if the rollout is rolling or released.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.ARTIFACT_NOT_FOUND,
        ErrorCode.TAG_NOT_FOUND,
        ErrorCode.ROLLOUT_NOT_PAUSED
    })
    @PostMapping("/{owner}/{name}/{tag}/promote")
    RolloutView promote(
            @PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        TagId id = TagId.of(owner, name, tag);
        requireControl(caller, id, "promote");
        RolloutView rollout = view(reconciler.promote(id), id, caller);
        if (rollout.phase() != Phase.ROLLING && rollout.phase() != Phase.RELEASED) {
            String unreached = rollout.soakSeconds() == null
                    ? "has not reached a pause"
                    : "waits for its canaries to be online and live";
            String state = rollout.phase() == Phase.HALTED ? "is halted" : unreached;
            throw new ProblemException(ErrorCode.ROLLOUT_NOT_PAUSED, "The rollout of " + id.key() + " " + state + ".");
        }
        audit.record(AuditAction.PROMOTE, id.key(), "v" + rollout.version());
        return rollout;
    }

    private void requireControl(Caller caller, TagId id, String verb) {
        if (!access.mayControl(caller, id.artifact())) {
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED,
                    "Only '" + id.artifact().owner() + "', the artifact's writers and operators can " + verb
                            + " a rollout of " + id.artifact() + ".");
        }
        caller.peer().ifPresent(peer -> limits.take(Rate.PUBLISHES_PER_PEER, peer.lowerCase()));
    }

    private RolloutView view(Optional<Rollout> changed, TagId id, Caller caller) {
        return changed.flatMap(rollout -> queries.view(rollout, blocks.sightOf(caller)))
                .orElseThrow(() -> tags.notFound(id));
    }

    private TagId visible(TagId id, Caller caller) {
        readAccess.requireVisible(caller, id.artifact());
        return id;
    }
}
