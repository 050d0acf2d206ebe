package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.http.Answers;
import dev.fileswarm.agent.tracker.http.Delivery;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.ExpectedBody;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerHttp;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.Invitation;
import dev.fileswarm.agent.tracker.machine.Machine;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/** Members, invitations, groups, bans and the audit log. All but the reports need the operator token. Thread-safe. */
@NullMarked
public final class MemberClient {
    private final TrackerClient tracker;

    public MemberClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** An agent's report. */
    public record Status(@Nullable String site, @Nullable Long freeDiskBytes) {}

    private record Probe(@Nullable Boolean reachable) {}

    private record Replacements(List<Invitation.Issued> replacements) {}

    /** A retired key is listed under a placeholder, which is no machine's name. */
    private record ListedBan(PeerName name, boolean retired) {}

    /** An entry of the audit log. */
    public record AuditEntry(
            Instant time,
            String action,
            String actor,
            @Nullable String address,
            String subject,
            @Nullable String detail) {}

    public void report(PeerName self, Status status) throws TrackerException {
        tracker.send("PUT", new Query("/peers/" + Query.segment(self) + "/status"), status);
    }

    /**
     * Reports this agent's addresses behind NAT, and has the tracker connect to its listed ones.
     *
     * @return whether the tracker reached the agent; empty if it lists no port
     */
    public Optional<Boolean> reportConnectivity(PeerName self, List<String> localHosts, int localPort)
            throws TrackerException {
        Query route = new Query("/peers/" + Query.segment(self) + "/connectivity");
        Map<String, Object> body = Map.of("localHosts", localHosts, "localPort", localPort, "probe", true);
        Probe probe = Answers.read(
                tracker.send(
                        "PUT", route, body, ExpectedBody.withField("reachable").orEmpty()),
                Json.type(Probe.class));
        return Optional.ofNullable(probe.reachable());
    }

    public Invitation.Issued invite(Invitation.Terms terms) throws TrackerException {
        Effect effect = Effect.shownBy("an invitation was created, whose link is lost", "admin invitations");
        return tracker.call(
                "POST",
                new Query("/invitations").causing(effect.atMostOnce()),
                terms,
                Json.type(Invitation.Issued.class));
    }

    public Invitation.Issued replaceStandingInvitation() throws TrackerException {
        Effect effect = Effect.safeToRepeat("the standing join link was replaced");
        return tracker.call(
                "POST",
                new Query("/standing-invitation").causing(effect.atMostOnce()),
                null,
                Json.type(Invitation.Issued.class));
    }

    public List<Invitation> invitations() throws TrackerException {
        return list("/invitations", Map.of(), Integer.MAX_VALUE, Invitation.class);
    }

    /** Revokes the invitation with this id, or {@code standing}. */
    public Invitation revoke(String id) throws TrackerException {
        return tracker.call(
                "DELETE",
                new Query("/invitations/" + Query.segment(id))
                        .causing(Effect.safeToRepeat("the invitation was revoked")),
                null,
                Json.type(Invitation.class));
    }

    /** Lists members by name. The filter holds query parameters. */
    public List<Machine> members(Map<String, ?> filter) throws TrackerException {
        return list("/members", filter, Integer.MAX_VALUE, Machine.class);
    }

    public Machine.Details member(PeerName name) throws TrackerException {
        return tracker.get(new Query("/members/" + Query.segment(name)), Json.type(Machine.Details.class));
    }

    public void setInGroup(PeerName name, String group, boolean isInGroup) throws TrackerException {
        tracker.send(
                isInGroup ? "PUT" : "DELETE",
                new Query("/members/" + Query.segment(name) + "/groups/" + Query.segment(group))
                        .causing(Effect.safeToRepeat("the groups of " + name + " were changed")),
                null);
    }

    public List<PeerName> bannedNames() throws TrackerException {
        return list("/bans", Map.of(), Integer.MAX_VALUE, ListedBan.class).stream()
                .filter(ban -> !ban.retired())
                .map(ListedBan::name)
                .toList();
    }

    /** Returns the invitations that have replaced the machine's. */
    public List<Invitation.Issued> ban(PeerName name, boolean keepsInvitation) throws TrackerException {
        return lockOut("PUT", new Query("/bans/" + Query.segment(name)), name + " is banned", keepsInvitation);
    }

    /** Returns the invitations that have replaced the machine's. */
    public List<Invitation.Issued> remove(PeerName name, boolean keepsInvitation) throws TrackerException {
        return lockOut("DELETE", new Query("/peers/" + Query.segment(name)), name + " was removed", keepsInvitation);
    }

    private List<Invitation.Issued> lockOut(String method, Query route, String effect, boolean keepsInvitation)
            throws TrackerException {
        Delivery delivery = new Delivery(
                route.with("keepInvitation", keepsInvitation ? true : null).causing(Effect.safeToRepeat(effect)));
        JavaType type = Json.type(Replacements.class);
        try {
            TrackerHttp.Answer answer = tracker.deliver(
                    method, delivery, null, ExpectedBody.of(type).orAbsent());
            return answer.status() == 204
                    ? List.of()
                    : Answers.<Replacements>read(answer, type).replacements();
        } catch (TrackerProblemException e) {
            if (delivery.isInDoubt() && e.is(ProblemCode.UNKNOWN_PEER)) return List.of();
            throw e;
        }
    }

    public void unban(PeerName name) throws TrackerException {
        tracker.send(
                "DELETE",
                new Query("/bans/" + Query.segment(name))
                        .causing(Effect.safeToRepeat("the ban of " + name + " was lifted")),
                null);
    }

    /** Lists the newest entries first. The filter holds query parameters. */
    public List<AuditEntry> log(Map<String, ?> filter, int limit) throws TrackerException {
        return list("/audit", filter, limit, AuditEntry.class);
    }

    private <T> List<T> list(String path, Map<String, ?> filter, int limit, Class<T> type) throws TrackerException {
        return Page.atMost(limit, after -> {
            Query query = new Query(path).with("after", after).with("limit", Math.min(limit, Page.MAX_LIMIT));
            filter.forEach(query::with);
            return tracker.get(query, Json.type(Page.class, type));
        });
    }
}
