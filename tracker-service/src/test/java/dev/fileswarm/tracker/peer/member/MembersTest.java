package dev.fileswarm.tracker.peer.member;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import dev.fileswarm.tracker.peer.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

/** Groups, reusable names, ephemeral members and the operator's list. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("members")
class MembersTest {
    private TestTracker tracker;
    private Api operator;

    TestTracker start(Map<String, Object> properties) {
        return TestTracker.start(properties);
    }

    @BeforeAll
    void startTracker() {
        tracker = start(Map.of("fileswarm.access.open", false));
    }

    @BeforeEach
    void signInAsOperator() {
        operator = tracker.api().as(tracker.operatorToken());
    }

    @AfterAll
    void stopTracker() {
        tracker.close();
    }

    @Test
    void only_the_operator_invites_lists_and_changes_groups() {
        Api member = TestInvitation.create(tracker).join("climber").api();

        assertThat(List.of(
                        member.post("/api/v1/invitations", body()),
                        member.post("/api/v1/standing-invitation", null),
                        member.get("/api/v1/invitations"),
                        member.delete("/api/v1/invitations/standing"),
                        member.get("/api/v1/members"),
                        member.get("/api/v1/members/climber"),
                        member.put("/api/v1/members/climber/groups/gpu"),
                        member.delete("/api/v1/members/climber/groups/gpu"),
                        member.get("/api/v1/audit")))
                .allSatisfy(answer -> answer.isProblem(403, "not-allowed"));
    }

    @Test
    void the_list_is_filtered_and_paged() {
        TestInvitation invitation =
                TestInvitation.create(tracker, "uses", 3, "groups", List.of("rack"), "site", "oslo");
        signInWithVersion(invitation.join("rack-1"), "99.0.0");
        invitation.join("rack-2").recordVersion(tracker, "0.9.0");
        invitation
                .join("rack-3")
                .api()
                .send("PUT", "/api/v1/peers/rack-3/status", body("site", "rome"))
                .is(204);
        operator.delete("/api/v1/members/rack-2/groups/rack").is(204);
        operator.put("/api/v1/bans/rack-2").is(204);

        assertThat(names("/members?site=oslo")).containsExactly("rack-1", "rack-2");
        assertThat(names("/members?q=RACK&outdated=true")).containsExactly("rack-2", "rack-3");
        assertThat(names("/members?q=rack&banned=true&online=false")).containsExactly("rack-2");
        String next = operator.get("/api/v1/members?group=rack&limit=1").text("next");
        assertThat(names("/members?group=rack&after=" + next)).containsExactly("rack-3");
    }

    @Test
    void a_port_at_which_the_key_does_not_answer_is_unreachable() {
        TestPeer peer = TestInvitation.create(tracker).join("walled");
        peer.signIn(tracker.url().getPort(), 0).is(201);
        assertThat(names("/members?reachability=unreachable")).isEmpty();

        peer.api()
                .send("PUT", "/api/v1/peers/walled/connectivity", body("localHosts", List.of(), "probe", true))
                .is(200);

        assertThat(names("/members?reachability=unreachable")).containsExactly("walled");
    }

    @Test
    void a_reinstalled_machine_gets_its_name_and_only_the_invitations_groups() {
        TestInvitation invitation =
                TestInvitation.create(tracker, "uses", 2, "reusableNames", true, "groups", List.of("web"));
        TestPeer former = invitation.join("web-1");
        operator.put("/api/v1/members/web-1/groups/private").is(204);
        TestRollout.subscribe(former, "ann/site:latest").is(204);
        assertNotReusable(invitation, "web-1", "online");
        letLeasesEnd();

        TestPeer successor = invitation.join("web-1");

        JsonNode member = operator.get("/api/v1/members/web-1").json().path("member");
        assertThat(member.path("key").asString()).isEqualTo(successor.key());
        assertThat(member.path("groups")).map(JsonNode::asString).containsExactly("web");
        assertThat(member.path("subscriptions")).isEmpty();
        former.api().get("/api/v1/peers").is(401);
        former.signIn(0, 0).isProblem(403, "bad-signature");
        assertThat(revokedKeys("web-1")).containsExactly(former.key());
    }

    @Test
    void the_credential_of_a_removed_machine_is_revoked_until_it_joins_again() {
        TestInvitation invitation = TestInvitation.create(tracker, "uses", 0);
        TestPeer removed = invitation.join("removed");
        invitation.join("left").api().delete("/api/v1/peers/left").is(204);

        operator.delete("/api/v1/peers/removed?keepInvitation=true").is(204);

        assertThat(revokedKeys("removed")).containsExactly(removed.key());
        assertThat(revokedKeys("left")).isEmpty();
        invitation.redeem(removed).is(201);
        assertThat(revokedKeys("removed")).isEmpty();
    }

    private List<String> revokedKeys(String member) {
        return operator.get("/api/v1/bans?limit=1000")
                .json()
                .path("items")
                .valueStream()
                .filter(ban -> ban.path("member").asString("").equals(member))
                .map(ban -> ban.path("key").asString())
                .toList();
    }

    @Test
    void no_other_name_can_be_taken_over() {
        TestInvitation reusable = TestInvitation.create(tracker, "uses", 0, "reusableNames", true);
        TestInvitation plain = TestInvitation.create(tracker, "uses", 0);
        plain.join("other");
        reusable.join("thief");
        operator.put("/api/v1/bans/thief?keepInvitation=true").is(204);
        TestPeer owner = reusable.join("owner");
        TestPeer writer = reusable.join("writer");
        TestVersion.of(owner, "site", 1).publish().is(201);
        owner.api()
                .send(
                        "PUT",
                        TestVersion.path("owner", "site") + "/writers",
                        TestWriters.request(
                                owner, owner, "site", 1, List.of(body("name", "writer", "key", writer.key()))))
                .is(200);
        letLeasesEnd();

        plain.redeem("other").isProblem(409, "name-taken");
        reusable.redeem("thief").isProblem(403, "banned");
        assertNotReusable(reusable, "other", "another invitation");
        assertNotReusable(reusable, "owner", "artifacts");
        assertNotReusable(reusable, "writer", "artifacts");
        assertThat(operator.get("/api/v1/members/writer").at("/writes/0")).isEqualTo("owner/site");
    }

    @Test
    void a_mirror_and_an_owner_without_versions_keep_their_names() {
        TestInvitation reusable = TestInvitation.create(tracker, "uses", 0, "reusableNames", true);
        reusable.join("has-readers")
                .api()
                .put(TestVersion.path("has-readers", "site") + "/readers/@gpu")
                .is(200);
        TestPeer owner = reusable.join("has-writers");
        owner.api()
                .send(
                        "PUT",
                        TestVersion.path("has-writers", "site") + "/writers",
                        TestWriters.request(owner, owner, "site", 1, List.of()))
                .is(200);
        TestPeer mirror = reusable.join("hub-cache");
        Object patterns = body(
                "kind",
                "patterns",
                "repository",
                "*",
                "name",
                "*",
                "value",
                "hf://*",
                "path",
                "",
                "discardedAt",
                0,
                "time",
                1,
                "key",
                mirror.key(),
                "signature",
                "A".repeat(86));
        mirror.api()
                .post("/api/v1/mirror-records", body("items", List.of(patterns)))
                .is(204);
        letLeasesEnd();

        assertNotReusable(reusable, "hub-cache", "mirror");
        assertNotReusable(reusable, "has-readers", "artifacts");
        assertNotReusable(reusable, "has-writers", "artifacts");
    }

    @Test
    void an_ephemeral_member_vanishes_with_its_subscriptions_when_it_signs_out() {
        TestPeer pod = TestInvitation.create(tracker, "ephemeral", true).join("p".repeat(32));
        TestRollout.subscribe(pod, "ann/site:latest").is(204);
        assertThat(pod.name()).matches("p{23}-[a-z0-9]{8}");
        assertThat(names("/peers")).contains(pod.name());

        pod.api().delete("/api/v1/sessions/current").is(204);

        assertThat(names("/peers")).doesNotContain(pod.name());
        assertThat(names("/members")).doesNotContain(pod.name());
        assertThat(pod.named("p".repeat(32)).register(0, 0).is(200).text("name"))
                .isEqualTo(pod.name());
        assertThat(operator.get("/api/v1/members/" + pod.name()).is(200).json().at("/member/subscriptions"))
                .isEmpty();
    }

    @Test
    void an_ephemeral_member_whose_lease_ends_can_return_or_be_banned_for_a_day() {
        TestInvitation invitation = TestInvitation.create(tracker, "ephemeral", true, "uses", 0);
        TestPeer returning = invitation.join("spot");
        TestPeer stolen = invitation.join("spot");
        TestRollout.subscribe(returning, "ann/site:latest").is(204);
        letLeasesEnd();
        tracker.bean(Sweeper.class).sweepRest();
        assertThat(names("/members?q=spot")).isEmpty();

        returning.signIn(0, 0).is(201);
        operator.put("/api/v1/bans/" + stolen.name() + "?keepInvitation=true").is(204);
        assertThat(operator.get("/api/v1/members?q=spot").at("/items/0/subscriptions/0"))
                .isEqualTo("ann/site:latest");
        invitation.redeem(stolen.named("disguised")).isProblem(403, "banned");

        tracker.clock().advance(Duration.ofDays(1));
        letLeasesEnd();
        tracker.bean(Sweeper.class).sweepRest();
        assertThat(names("/members?q=spot&vanished=true")).isEmpty();
    }

    @Test
    void a_rollout_stops_waiting_for_an_ephemeral_member_whose_lease_ends() {
        TestPeer publisher = TestInvitation.create(tracker).join("publisher");
        TestPeer killed = TestInvitation.create(tracker, "ephemeral", true).join("killed");
        for (TestPeer peer : List.of(publisher, killed))
            TestRollout.subscribe(peer, "publisher/app:latest").is(204);
        TestRollout rollout = TestRollout.start(publisher, "app", 1, Map.of());
        rollout.report(publisher, "live");
        assertThat(rollout.read().text("status")).isEqualTo("running");

        letLeasesEnd();

        assertThat(rollout.read().text("status")).isEqualTo("complete");
        assertThat(rollout.subscribers()).hasSize(1);
    }

    private void signInWithVersion(TestPeer peer, String version) {
        Map<String, Object> request = peer.signIn("sign-in", peer.challenge("sign-in"), 0, 0);
        request.put("agentVersion", version);
        tracker.api().post("/api/v1/sessions", request).is(201);
    }

    private void letLeasesEnd() {
        Sweeps.runFor(Peers.LEASE.plusSeconds(1), tracker);
    }

    private List<String> names(String path) {
        return operator.get("/api/v1" + path).is(200).json().findValuesAsString("name");
    }

    private static void assertNotReusable(TestInvitation invitation, String name, String reason) {
        assertThat(invitation.redeem(name).isProblem(409, "name-not-reusable").text("detail"))
                .contains(reason);
    }
}
