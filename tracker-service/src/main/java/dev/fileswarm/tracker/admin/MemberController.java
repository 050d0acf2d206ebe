package dev.fileswarm.tracker.admin;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.Label;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.invitation.InvitationView;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.member.ArtifactRoles;
import dev.fileswarm.tracker.peer.member.Member;
import dev.fileswarm.tracker.peer.member.Members;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.rollout.MemberRollouts;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Shows members and changes their groups. */
@Tag(name = "operator")
@RestController
@RequestMapping("/api/v1/members")
class MemberController {
    private final Members members;
    private final Invitations invitations;
    private final MemberRollouts rollouts;
    private final ArtifactRoles roles;
    private final AgentVersions versions;
    private final Clock clock;

    MemberController(
            Members members,
            Invitations invitations,
            MemberRollouts rollouts,
            ArtifactRoles roles,
            AgentVersions versions,
            Clock clock) {
        this.members = members;
        this.invitations = invitations;
        this.rollouts = rollouts;
        this.roles = roles;
        this.versions = versions;
        this.clock = clock;
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record MemberDetails(
            @Schema(requiredMode = REQUIRED) MemberView member,
            @Nullable InvitationView invitation,
            @Schema(requiredMode = REQUIRED) List<String> owns,
            @Schema(requiredMode = REQUIRED) List<String> writes,
            @Schema(requiredMode = REQUIRED) List<MemberRollouts.LastReport> reports) {}

    @Operation(operationId = "listMembers", summary = "List members", description = "Sorted by name.")
    @Fails(ErrorCode.NOT_ALLOWED)
    @GetMapping
    Page<MemberView> list(
            @Parameter(description = "A part of the name.")
                    @Pattern(regexp = ".{0,64}", message = "must be one line of at most 64 characters")
                    @RequestParam(required = false)
                    @Nullable
                    String q,
            @Pattern(regexp = Label.FORM, message = Label.RULE) @RequestParam(required = false) @Nullable String group,
            @Pattern(regexp = Label.FORM, message = Label.RULE) @RequestParam(required = false) @Nullable String site,
            @Parameter(description = "An invitation's id.") @RequestParam(required = false) @Nullable String invitation,
            @RequestParam(required = false) @Nullable Boolean online,
            @RequestParam(required = false) @Nullable Boolean banned,
            @RequestParam(required = false) @Nullable Boolean outdated,
            @Pattern(regexp = MemberView.REACHABILITY) @RequestParam(required = false) @Nullable String reachability,
            @Parameter(description = "Include ephemeral members that are offline.")
                    @RequestParam(defaultValue = "false")
                    boolean vanished,
            @Parameter(description = "The `next` cursor of the previous page.")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        Peers.requireOperator(caller);
        Predicate<Member> filter =
                member -> (vanished || member.peer().online() || !member.peer().ephemeral())
                        && (q == null || member.peer().name().lowerCase().contains(q.toLowerCase(Locale.ROOT)))
                        && (group == null || member.peer().groups().contains(group))
                        && matches(site, member.site())
                        && matches(invitation, member.invitation())
                        && matches(online, member.peer().online())
                        && matches(banned, member.banned())
                        && matches(outdated, versions.isOutdated(member.peer()))
                        && matches(reachability, MemberView.reachabilityOf(member));
        Page<Member> page = members.list(filter, after, limit);
        return new Page<>(views(page.items()), page.next());
    }

    @Operation(
            operationId = "getMember",
            summary = "Get a member's details",
            description = "Includes its invitation, the artifacts that it owns or writes, and its last reports.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @GetMapping("/{name}")
    MemberDetails get(@PathVariable PeerName name, Caller caller) {
        Peers.requireOperator(caller);
        Member member = members.get(name);
        InvitationView invitation = Optional.ofNullable(member.invitation())
                .flatMap(invitations::find)
                .map(found -> InvitationView.of(found, clock.instant()))
                .orElse(null);
        return new MemberDetails(
                views(List.of(member)).getFirst(),
                invitation,
                roles.ownedBy(member.peer()),
                roles.writtenBy(member.peer()),
                rollouts.reportsOf(member.peer()));
    }

    @Operation(operationId = "addToGroup", summary = "Add a member to a group", description = "Can be repeated.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER, ErrorCode.VALIDATION_FAILED})
    @PutMapping("/{name}/groups/{group}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void addToGroup(
            @PathVariable PeerName name,
            @Parameter(example = "gpu") @PathVariable @Pattern(regexp = Label.FORM, message = Label.RULE) String group,
            Caller caller) {
        Peers.requireOperator(caller);
        members.addToGroup(name, group);
    }

    @Operation(
            operationId = "removeFromGroup",
            summary = "Remove a member from a group",
            description = "Can be repeated.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER, ErrorCode.VALIDATION_FAILED})
    @DeleteMapping("/{name}/groups/{group}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeFromGroup(
            @PathVariable PeerName name,
            @Parameter(example = "gpu") @PathVariable @Pattern(regexp = Label.FORM, message = Label.RULE) String group,
            Caller caller) {
        Peers.requireOperator(caller);
        members.removeFromGroup(name, group);
    }

    private List<MemberView> views(List<Member> found) {
        Map<PeerName, List<String>> subscriptions =
                rollouts.subscriptionsOf(found.stream().map(Member::peer).toList());
        return found.stream()
                .map(member -> MemberView.of(
                        member,
                        versions.isOutdated(member.peer()),
                        subscriptions.getOrDefault(member.peer().name(), List.of())))
                .toList();
    }

    private static boolean matches(@Nullable Object wanted, @Nullable Object actual) {
        return wanted == null || wanted.equals(actual);
    }
}
