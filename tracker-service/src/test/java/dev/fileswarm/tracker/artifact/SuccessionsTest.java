package dev.fileswarm.tracker.artifact;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestSuccession;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.search.PathSearchTest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import tools.jackson.databind.JsonNode;

/**
 * Changes of an owner's key, and what the operator can do without the owner, over the wire. The tracker is not shared, because
 * these tests inject failures and compare epochs, which a change to any member's groups raises.
 */
@Tag("slow")
@Tag("members")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SuccessionsTest {
    @AutoClose
    private TestTracker tracker;

    private TestPeer ann;
    private TestPeer next;
    private TestPeer ben;
    private TestVersion first;
    private String model;
    private TestInvitation invitation;

    TestTracker start() {
        return TestTracker.start(Map.of());
    }

    /** A timed sweep could take a failure that is meant for a request, or complete a change at the same time. */
    @BeforeAll
    void startWithoutTimedSweeps() {
        tracker = start();
        assertThat(tracker.bean(ScheduledTaskHolder.class).getScheduledTasks())
                .filteredOn(task -> task.toString().equals(Successions.class.getName() + ".sweep"))
                .singleElement()
                .actual()
                .cancel();
    }

    @BeforeEach
    void publishAndInvite() {
        ann = member("Ann");
        ben = member("ben");
        next = ann.withOtherKey();
        first = TestVersion.of(ann, "model", 1);
        first.publish().is(201);
        model = first.path();
        invitation = invite();
    }

    @Test
    void the_artifacts_stay_through_two_changes_and_no_key_returns() {
        Map<String, Object> request = request();
        assertThat(post(request).is(200).json()).isEqualTo(post(request).is(200).json());
        TestPeer third = ann.withOtherKey();
        post(TestSuccession.request(invitation.secret(), next, third, List.of()))
                .isProblem(403, "invitation-used-up");
        post(TestSuccession.request(invite().secret(), next, ann, List.of())).isProblem(403, "banned");
        Map<String, Object> lost = TestSuccession.request(invite().secret(), next, third, List.of());
        lost.remove("formerSignature");
        post(lost).is(200);

        third.signIn(0, 0).is(201);
        TestVersion.of(third, "model", 2).publish().is(201);
        assertThat(ben.api().get(model + "/versions/1").text("ownerKey")).isEqualTo(third.key());
        JsonNode chain = ben.api().get(successions()).is(200).json();
        assertThat(chain.findValuesAsString("formerKey")).containsExactly(ann.key(), next.key());
        assertThat(chain.findValues("formerSignature")).hasSize(1);
        assertThat(auditedChanges().at("/0/detail").asString()).endsWith("without the former key");
    }

    @Test
    void the_former_key_stays_dead_under_every_name() {
        TestPeer alias = ann.named(TestPeer.freshName("alias"));
        alias.register(0, 0).is(201);
        replace();

        ann.api().delete(model).isProblem(401, "not-signed-in");
        alias.api().get("/api/v1/bans").isProblem(401, "not-signed-in");
        ann.signIn(0, 0).isProblem(403, "bad-signature");
        operator().delete("/api/v1/bans/" + alias.name()).is(204);
        String placeholder =
                "retired-" + HexFormat.of().formatHex(Digest.sha256(ann.key()).toBytes(), 0, 12);
        operator().delete("/api/v1/bans/" + placeholder).isProblem(403, "not-allowed");
        operator().delete("/api/v1/peers/" + ann.name()).is(204);
        alias.signIn(0, 0).isProblem(403, "banned");
        ann.register(0, 0).isProblem(403, "banned");
    }

    @Test
    void a_refused_request_changes_nothing() {
        post(with("joinSecret", "wrong")).isProblem(403, "join-secret-wrong");
        post(with("joinSecret", TestInvitation.create(tracker).secret())).isProblem(403, "not-allowed");
        post(with(
                        "joinSecret",
                        TestInvitation.create(tracker, "replaces", ben.name()).secret()))
                .isProblem(403, "not-allowed");
        post(with("formerKey", ben.key())).names("formerKey");
        post(with("signature", next.sign("other"))).isProblem(403, "bad-signature");
        post(with("formerSignature", ann.sign("other"))).isProblem(403, "bad-signature");
        post(with("artifacts", List.of(TestSuccession.limit("model", 2)))).isProblem(403, "bad-signature");
        post(with("artifacts", List.of(TestSuccession.limit("a", 1), TestSuccession.limit("a", 2))))
                .names("artifacts");
        post(TestSuccession.request(invitation.secret(), ann, ben, List.of())).names("newKey");
        invitation.redeem(TestPeer.freshName("new")).isProblem(409, "succession-required");

        TestVersion.of(ann, "model", 2).publish().is(201);
        replace();
    }

    @Test
    void only_the_operator_invites_and_only_for_one_use() {
        ann.api().post("/api/v1/invitations", body("replaces", ann.name())).isProblem(403, "not-allowed");
        operator()
                .post("/api/v1/invitations", body("replaces", ann.name(), "uses", 2))
                .names("replaces");
        operator()
                .post("/api/v1/invitations", body("replaces", TestPeer.freshName("none")))
                .isProblem(404, "unknown-peer");
    }

    @Test
    void one_of_several_concurrent_successors_wins() {
        List<Map<String, Object>> requests = Stream.generate(
                        () -> TestSuccession.request(invite().secret(), ann, ann.withOtherKey(), List.of()))
                .limit(4)
                .toList();

        List<Api.Answer> answers =
                requests.stream().gather(Gatherers.mapConcurrent(4, this::post)).toList();

        assertThat(answers).map(Api.Answer::status).containsExactlyInAnyOrder(200, 403, 403, 403);
        assertThat(ben.api().get(successions()).json().findValuesAsString("newKey"))
                .containsExactly(ben.api().get("/api/v1/peers/" + ann.name()).text("key"));
    }

    @Test
    void a_change_that_fails_before_the_swap_locks_the_name_and_can_be_repeated() {
        makePrivate();
        Map<String, Object> request = with("state", review().text("state"));
        failAt(
                event -> event instanceof PeerEvent.KeyRetired retired
                        && retired.name().value().equals(ann.name()),
                request);
        tracker.bean(Successions.class).sweep();
        assertThat(auditedChanges()).isEmpty();

        ann.signIn(0, 0).isProblem(403, "banned");
        assertThat(ben.api().get(successions()).json().path("items")).isEmpty();
        post(request).is(200);
        next.signIn(0, 0).is(201);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_change_that_fails_after_the_swap_is_completed_once(boolean isRepeated) {
        makePrivate();
        Map<String, Object> request = request();
        AtomicLong atFailure = new AtomicLong();
        failAt(
                event -> event instanceof ReadersChanged changed
                        && changed.artifact().owner().value().equalsIgnoreCase(ann.name())
                        && hasNewKey()
                        && atFailure.compareAndSet(0, epoch()),
                request);

        if (isRepeated) post(request).is(200);
        else tracker.bean(Successions.class).sweep();

        long after = epoch();
        assertThat(after).isGreaterThan(atFailure.get());
        assertThat(auditedChanges().findValuesAsString("address")).containsExactly("127.0.0.1");
        post(request).is(200);
        assertThat(epoch()).isEqualTo(after);
        assertThat(auditedChanges()).hasSize(1);
    }

    @Test
    void the_invitation_reads_only_its_owners_records_while_it_is_usable() {
        makePrivate();
        Api reviewer = tracker.api().as(invitation.secret());
        TestInvitation revoked = invite();
        operator().delete("/api/v1/invitations/" + revoked.id()).is(200);

        reviewer.get(model + "/readers").is(200);
        reviewer.get("/api/v1/rollouts/" + ann.name() + "/model/latest/moves").is(200);
        reviewer.delete(model).is(401);
        for (String path : List.of("artifacts", "members", "artifacts/" + ben.name() + "/model"))
            reviewer.get("/api/v1/" + path).is(401);
        tracker.api().as(revoked.secret()).get(model).is(401);
        replace();
        reviewer.get(model).is(401);
    }

    @Test
    void a_change_after_the_review_is_noticed_and_a_ban_is_lifted() {
        for (Runnable change : List.<Runnable>of(
                () -> first.moveTag("stable", 2).is(200), () -> setWriter(ann, "unborn", 1, ben), this::makePrivate)) {
            String state = review().text("state");
            change.run();
            post(with("state", state)).isProblem(409, "version-conflict");
        }
        operator().put("/api/v1/bans/" + ann.name()).is(204);

        assertThat(review().json().findValuesAsString("name")).containsExactly("model", "unborn");
        post(with("state", review().text("state"))).is(200);
        next.signIn(0, 0).is(201);
    }

    @Test
    void a_private_artifact_stays_hidden_and_its_grants_end() {
        makePrivate();
        setWriter(ann, "model", 1, ben);
        long epoch = epoch();
        replace();

        assertThat(epoch()).isGreaterThan(epoch);
        ben.api().get(model).isProblem(404, "artifact-not-found");
        JsonNode hidden = ben.api().get(successions()).json().at("/items/0");
        assertThat(hidden.path("artifacts")).isEmpty();
        assertThat(hidden.path("digests")).hasSize(1);
        assertThat(next.api().get(successions()).at("/items/0/artifacts/0/name"))
                .isEqualTo("model");
    }

    @Test
    void writers_wait_for_the_new_keys_list_whose_counter_starts_afresh() {
        setWriter(ann, "model", Report.MAX_INTEGER, ben);
        replace();

        TestVersion second = TestVersion.of(next, "model", 2).by(ben);
        second.publish().isProblem(403, "not-allowed");
        assertThat(ben.api().get(model + "/writers").text("ownerKey")).isEqualTo(ann.key());
        setWriter(next, "model", 1, ben);
        second.publish().is(201);
    }

    @Test
    void a_former_keys_writer_finds_no_more_private_paths() {
        PathSearchTest.putListing(first, "withheld").is(204);
        ann.api()
                .send("PUT", model + "/readers", Api.body("readers", List.of("@others")))
                .is(200);
        setWriter(ann, "model", 1, ben);
        for (int i = 0; i < 3; i++)
            assertThat(ben.api().items("/api/v1/paths?q=withheld", 10)).hasSize(1);

        replace();

        assertThat(ben.api().items("/api/v1/paths?q=withheld", 10)).isEmpty();
    }

    @Test
    void raised_numbers_counters_and_epochs_block_nothing() {
        TestVersion.of(ann, "model", 1_000_000_000)
                .withCounter(1_000_000_000_000_000L)
                .publish()
                .is(201);
        announce(ann, Report.MAX_INTEGER);
        replace();

        TestVersion.of(next, "model", 1_000_000_009)
                .withCounter(1_000_000_000_000_009L)
                .publish()
                .is(201);
        assertThat(ben.api().get(model + "/versions/1").text("completeCopies")).isEqualTo("0");
        assertThat(announce(next, 1).text("epoch")).isEqualTo("1");
        assertThat(ben.api().get(model + "/versions/1").text("completeCopies")).isEqualTo("1");
    }

    @Test
    void a_replaced_key_is_no_writer_key_for_another_owner() {
        setWriter(ben, "data", 1, ann);
        TestPeer holder = member("holder");
        holder.api()
                .send("PUT", "/api/v1/sessions/current/writer-key", TestWriters.proof(holder, ann))
                .is(204);
        TestVersion version = TestVersion.of(ben, "data", 1).by(ann);
        holder.api().post(version.path() + "/versions", version.request()).is(201);
        replace();

        holder.api().post(version.path() + "/versions", version.request()).isProblem(403, "not-allowed");
    }

    @Test
    void a_disabled_writer_stays_disabled_in_later_lists_until_the_operator_enables_it() {
        setWriter(ann, "model", 1, ben);
        makePrivate();
        long epoch = epoch();
        String disabled = model + "/writers/" + ben.name() + "/disabled";
        operator().put(model + "/writers/nobody/disabled").isProblem(404, "writer-not-found");
        operator().put(disabled).is(204);
        assertThat(epoch()).isGreaterThan(epoch);
        ann.api().delete(disabled).isProblem(403, "not-allowed");
        setWriter(ann, "model", 2, ben);

        ben.api().get(model).isProblem(404, "artifact-not-found");
        first.by(ben).moveTag("stable", 2).isProblem(403, "not-allowed");
        assertThat(ann.api().get(model + "/writers").at("/disabledKeys/0")).isEqualTo(ben.key());
        operator().delete(disabled).is(204);
        first.by(ben).moveTag("stable", 2).is(200);
    }

    @Test
    void the_operator_removes_an_untagged_version() {
        operator().delete(model + "/versions/1").isProblem(409, "version-tagged");
        TestVersion.of(ann, "model", 2).publish().is(201);
        operator().delete(model + "/versions/1").is(204);
        ann.api().get(model + "/versions/1").isProblem(404, "version-not-found");
    }

    private TestPeer member(String name) {
        TestPeer peer = TestPeer.unregistered(tracker.api(), TestPeer.freshName(name));
        peer.register(42_000, 42_001).is(201);
        return peer;
    }

    private Api operator() {
        return tracker.api().as(tracker.operatorToken());
    }

    private TestInvitation invite() {
        return TestInvitation.create(tracker, "replaces", ann.name());
    }

    private Api.Answer review() {
        return tracker.api()
                .post("/api/v1/succession-reviews", body("joinSecret", invitation.secret()))
                .is(200);
    }

    private Map<String, Object> request() {
        return TestSuccession.request(invitation.secret(), ann, next, List.of(TestSuccession.limit("model", 1)));
    }

    private Map<String, Object> with(String field, Object value) {
        Map<String, Object> request = request();
        request.put(field, value);
        return request;
    }

    private String successions() {
        return "/api/v1/peers/" + ann.name() + "/successions";
    }

    private Api.Answer post(Map<String, Object> request) {
        return tracker.api().post(successions(), request);
    }

    /** Posts a request, during which the store fails at an event. */
    private void failAt(Predicate<Object> isEvent, Map<String, Object> request) {
        ApplicationListener<?> failure = ApplicationListener.forPayload(event -> {
            if (isEvent.test(event)) throw new DataAccessResourceFailureException("the store is down");
        });
        ApplicationEventMulticaster events = tracker.bean(ApplicationEventMulticaster.class);
        events.addApplicationListener(failure);
        try {
            post(request).is(503);
        } finally {
            events.removeApplicationListener(failure);
        }
    }

    private boolean hasNewKey() {
        return next.key().equals(ben.api().get("/api/v1/peers/" + ann.name()).text("key"));
    }

    private JsonNode auditedChanges() {
        return operator()
                .get("/api/v1/audit?action=replace-key&name=" + ann.name())
                .is(200)
                .json()
                .path("items");
    }

    private void replace() {
        post(request()).is(200);
        next.register(42_000, 42_001).is(200);
    }

    private void makePrivate() {
        ann.api().put(model + "/readers/@gpu").is(200);
    }

    private long epoch() {
        return operator().get(model + "/readers").json().path("epoch").asLong();
    }

    private Api.Answer announce(TestPeer holder, long epoch) {
        List<Map<String, Object>> held = Stream.of(first.index(), first.body())
                .map(content -> body("content", content, "complete", true))
                .toList();
        return holder.api()
                .post("/api/v1/announcements", body("epoch", epoch, "sequence", 1, "full", true, "announcements", held))
                .is(200);
    }

    private static void setWriter(TestPeer owner, String name, long counter, TestPeer writer) {
        owner.api()
                .send(
                        "PUT",
                        TestVersion.path(owner.name(), name) + "/writers",
                        TestWriters.request(
                                owner, owner, name, counter, List.of(body("name", writer.name(), "key", writer.key()))))
                .is(200);
    }
}
