package dev.fileswarm.tracker.peer.member;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.InParallel;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.signing.Cluster;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.mongodb.core.MongoTemplate;

/** Joining a closed tracker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("members")
class InvitationsTest {
    private TestTracker tracker;
    private Api operator;

    TestTracker start(Map<String, Object> properties) {
        return TestTracker.start(properties);
    }

    @BeforeAll
    void startTracker() {
        tracker = start(Map.of(
                "fileswarm.access.open",
                false,
                "fileswarm.access.trusted-proxies",
                "127.0.0.1",
                "fileswarm.limits.wrong-secrets-per-address",
                1));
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
    void fifty_concurrent_joins_through_two_trackers_admit_exactly_ten() throws Exception {
        TestInvitation invitation = TestInvitation.create(tracker, "uses", 10);
        // The second tracker is open, and must count all the same.
        try (TestTracker second = tracker.another(Map.of())) {
            List<Api.Answer> answers = InParallel.run(IntStream.range(0, 50)
                    .<Callable<Api.Answer>>mapToObj(i -> () ->
                            invitation.at((i % 2 == 0 ? tracker : second).api()).redeem("racer-" + i))
                    .toList());

            assertThat(answers)
                    .filteredOn(answer -> answer.status() != 201)
                    .hasSize(40)
                    .allSatisfy(answer -> answer.isProblem(403, "invitation-used-up"));
        }
        assertThat(operator.get("/api/v1/members?invitation=" + invitation.id())
                        .json()
                        .path("items"))
                .hasSize(10);
    }

    @Test
    void only_the_winner_of_a_race_for_a_name_costs_a_use() throws Exception {
        TestInvitation invitation = TestInvitation.create(tracker, "uses", 10);

        List<Integer> statuses = InParallel.run(Collections.<Callable<Integer>>nCopies(
                10, () -> invitation.redeem("twin").status()));

        assertThat(statuses).containsOnly(201, 409).containsOnlyOnce(201);
        assertThat(operator.get("/api/v1/members/twin").at("/invitation/used")).isEqualTo("1");
    }

    @Test
    void a_member_needs_no_secret_but_cannot_take_a_second_name_or_return_after_removal() {
        TestInvitation invitation = TestInvitation.create(tracker);
        TestPeer ann = invitation.join("ann");

        invitation.redeem(ann).is(200);
        ann.register(0, 0).is(200);
        ann.named("ann-2").register(0, 0).isProblem(403, "join-secret-required");
        operator.delete("/api/v1/peers/ann").is(204);
        ann.register(0, 0).isProblem(403, "join-secret-required");
        invitation.redeem(ann).isProblem(403, "invitation-used-up");
    }

    @Test
    void an_unusable_invitation_says_why_and_whom_to_ask() {
        TestInvitation revoked = TestInvitation.create(tracker);
        TestInvitation expired = TestInvitation.create(tracker);
        TestInvitation lasting = TestInvitation.create(tracker, "expiresInSeconds", 0);
        operator.delete("/api/v1/invitations/" + revoked.id()).is(200);
        tracker.clock().advance(Duration.ofDays(1));
        signInAsOperator();

        assertThat(revoked.redeem("late").isProblem(403, "invitation-revoked").text("detail"))
                .contains(revoked.id(), "operator");
        assertThat(expired.redeem("late").isProblem(403, "invitation-expired").text("detail"))
                .contains("expired at", "operator");
        assertThat(operator.get("/api/v1/invitations?usable=true").json().findValuesAsString("id"))
                .contains(lasting.id())
                .doesNotContain(revoked.id(), expired.id());
        lasting.redeem("late").is(201);
    }

    @Test
    void guessing_blocks_the_secrets_of_one_address_only() {
        TestInvitation invitation = TestInvitation.create(tracker);
        Api guesser = tracker.api().with("X-Forwarded-For", "192.0.2.9");

        guesser.post("/api/v1/peers", body("name", "guess", "joinSecret", "wrong"))
                .isProblem(403, "join-secret-wrong");

        invitation.at(guesser).redeem("guess").isProblem(429, "too-many");
        invitation.redeem("guess").is(201);
    }

    @Test
    void the_standing_secret_is_revoked_and_replaced_for_every_tracker() {
        TestInvitation first = new TestInvitation(
                tracker.api(), "standing", tracker.bean(Cluster.class).joinSecret());
        TestPeer early = first.join("early");

        TestInvitation second = TestInvitation.of(tracker, operator.post("/api/v1/standing-invitation", null));
        first.redeem("later").isProblem(403, "invitation-revoked");
        second.redeem("later").is(201);
        assertThat(tracker.bean(StandingInvitation.class).secret()).contains(second.secret());

        operator.delete("/api/v1/invitations/standing").is(200);
        try (TestTracker restarted = tracker.another(Map.of())) {
            second.at(restarted.api()).redeem("last").isProblem(403, "invitation-revoked");
            assertThat(restarted.bean(StandingInvitation.class).secret()).isEmpty();
        }
        early.signIn(0, 0).is(201);
    }

    @Test
    void the_store_holds_no_secret_of_an_invitation() {
        TestInvitation invitation = TestInvitation.create(tracker);
        invitation.join("discreet");

        MongoTemplate mongo = tracker.bean(MongoTemplate.class);
        String everything = mongo.getCollectionNames().stream()
                .map(collection -> mongo.findAll(Document.class, collection).toString())
                .collect(Collectors.joining());

        assertThat(everything).contains(invitation.id()).doesNotContain(invitation.secret());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"uses": -1}                                          | uses
        {"site": "New York"}                                  | site
        {"groups": ["@gpu"]}                                  | groups[0]
        {"reusableNames": true}                               | uses
        {"reusableNames": true, "ephemeral": true, "uses": 2} | reusableNames
        """)
    void invalid_terms_are_refused(String json, String field) {
        operator.post("/api/v1/invitations", json)
                .isProblem(400, "validation-failed")
                .names(field);
    }
}
