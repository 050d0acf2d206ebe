package dev.fileswarm.tracker.peer.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.invitation.Terms;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The link that a banned or removed machine holds admits no machine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("members")
class InvitationRotationTest {
    private TestTracker tracker;

    TestTracker start(Map<String, Object> properties) {
        return TestTracker.start(properties);
    }

    @BeforeAll
    void startTracker() {
        tracker = start(Map.of("fileswarm.access.open", false));
    }

    @AfterAll
    void stopTracker() {
        tracker.close();
    }

    @ParameterizedTest
    @CsvSource({"PUT, bans", "DELETE, peers"})
    void the_standing_link_is_replaced_and_other_members_stay(String method, String route) {
        TestInvitation former = standing();
        TestPeer laptop = former.join(TestPeer.freshName("laptop"));
        TestPeer desk = former.join(TestPeer.freshName("desk"));

        TestInvitation successor = successor(operator().send(method, "/api/v1/" + route + "/" + laptop.name(), null));

        former.redeem(TestPeer.freshName("thief")).isProblem(403, "invitation-revoked");
        assertThat(former.redeem(laptop).status()).isEqualTo(403);
        desk.api().post("/api/v1/peers/" + desk.name() + "/heartbeat", null).is(200);
        desk.signIn(0, 0).is(201);
        successor.join(TestPeer.freshName("newcomer"));
        assertThat(standing().secret()).isEqualTo(successor.secret());
    }

    @Test
    void a_successor_has_the_terms_and_the_remaining_uses() {
        TestInvitation former = TestInvitation.create(tracker, "uses", 2, "groups", List.of("gpu"), "site", "oslo");
        former.join("counted");
        String expiry = operator().get("/api/v1/members/counted").at("/invitation/expiresAt");
        tracker.clock().advance(Duration.ofHours(1));

        TestInvitation successor = successor(operator().put("/api/v1/bans/counted"));

        former.redeem("second").isProblem(403, "invitation-revoked");
        successor.join("second");
        successor.redeem("third").isProblem(403, "invitation-used-up");
        Api.Answer second = operator().get("/api/v1/members/second");
        assertThat(Stream.of("/member/groups/0", "/member/site", "/invitation/expiresAt")
                        .map(second::at))
                .containsExactly("gpu", "oslo", expiry);
    }

    @Test
    void a_repeated_ban_and_a_removal_after_it_leave_the_new_link_alone() {
        standing().join("twice");
        TestInvitation successor = successor(operator().put("/api/v1/bans/twice"));

        operator().put("/api/v1/bans/twice").is(204);
        operator().delete("/api/v1/peers/twice").is(204);

        successor.join("after-twice");
    }

    @Test
    void a_machine_may_have_been_given_the_successor_of_its_invitation() {
        TestInvitation first = TestInvitation.create(tracker, "uses", 0, "expiresInSeconds", 0);
        first.join("node-1");
        TestPeer running = first.join("node-2");
        TestInvitation second = successor(operator().delete("/api/v1/peers/node-1"));
        tracker.clock().advance(Duration.ofDays(100));
        TestInvitation.create(tracker); // forgets old invitations

        TestInvitation third = successor(operator().delete("/api/v1/peers/node-2"));

        second.redeem(running).isProblem(403, "invitation-revoked");
        third.join("node-3");
    }

    @Test
    void a_reinstalled_machine_takes_its_name_back_with_the_successor() {
        TestInvitation former = TestInvitation.create(tracker, "uses", 0, "reusableNames", true);
        former.join("stolen");
        former.join("reinstalled");
        TestInvitation successor = successor(operator().put("/api/v1/bans/stolen"));
        Sweeps.runFor(Peers.LEASE.plusSeconds(1), tracker);

        successor.redeem("reinstalled").is(201);
    }

    @Test
    void each_name_of_a_banned_key_loses_its_invitation() {
        TestInvitation one = TestInvitation.create(tracker, "uses", 0);
        TestInvitation other = TestInvitation.create(tracker, "uses", 0);
        other.redeem(one.join("janus").named("janus-2")).is(201);

        assertThat(operator().put("/api/v1/bans/janus").is(200).json().path("replacements"))
                .hasSize(2);

        one.redeem("thief").isProblem(403, "invitation-revoked");
        other.redeem("thief").isProblem(403, "invitation-revoked");
    }

    @Test
    void the_successor_of_a_files_invitation_works_in_that_file() {
        Invitations invitations = tracker.bean(Invitations.class);
        TestInvitation former = new TestInvitation(tracker.api(), "", JoinSecret.derivedFrom("a".repeat(24)));
        invitations.provide("nodes", former.secret(), Terms.UNLIMITED);
        former.join("mounted");

        Api.Answer banned = operator().put("/api/v1/bans/mounted");
        assertThat(banned.at("/replacements/0/invitation/file")).isEqualTo("nodes");
        invitations.provide("nodes", former.secret(), Terms.UNLIMITED);
        invitations.provide("nodes", JoinSecret.derivedFrom(successor(banned).secret()), Terms.UNLIMITED);

        former.redeem("thief").isProblem(403, "invitation-revoked");
        successor(banned).join("mounted-2");
    }

    @Test
    void an_invitation_stays_if_it_is_kept_or_the_request_is_refused_or_a_member_leaves() {
        TestInvitation invitation = TestInvitation.create(tracker, "uses", 0);
        invitation.join("kept-1");
        invitation.join("kept-2");
        Api leaver = invitation.join("leaver").api();

        leaver.put("/api/v1/bans/kept-1").isProblem(403, "not-allowed");
        leaver.delete("/api/v1/peers/kept-1").isProblem(403, "not-allowed");
        leaver.delete("/api/v1/peers/leaver").is(204);
        operator().put("/api/v1/bans/kept-1?keepInvitation=true").is(204);
        operator().delete("/api/v1/peers/kept-2?keepInvitation=true").is(204);

        invitation.join("kept-3");
    }

    @Test
    void a_revoked_invitation_gets_no_successor() {
        TestInvitation invitation = TestInvitation.create(tracker, "uses", 0);
        invitation.join("ended");
        operator().delete("/api/v1/invitations/" + invitation.id()).is(200);

        operator().put("/api/v1/bans/ended").is(204);
    }

    private Api operator() {
        return tracker.api().as(tracker.operatorToken());
    }

    private TestInvitation standing() {
        return new TestInvitation(
                tracker.api(),
                "standing",
                tracker.bean(StandingInvitation.class).secret().orElseThrow());
    }

    private TestInvitation successor(Api.Answer answer) {
        assertThat(answer.is(200).json().path("replacements")).hasSize(1);
        return new TestInvitation(
                tracker.api(), answer.at("/replacements/0/invitation/id"), answer.at("/replacements/0/secret"));
    }
}
