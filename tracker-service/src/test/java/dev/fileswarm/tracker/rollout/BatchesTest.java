package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.mongodb.core.MongoOperations;
import tools.jackson.databind.JsonNode;

/** Batches, pauses and canary groups, over the wire. Subscribers read their assignments at another tracker than they report to. */
@Tag("slow")
@Tag("rollouts")
class BatchesTest extends RolloutFixture {
    private static final Map<String, String> ONE_BY_ONE = Map.of("canary", "1", "batch", "1");

    private List<TestPeer> fleet;
    private TestRollout rollout;

    TestTracker sibling() {
        return TestTracker.sharedSibling();
    }

    @Test
    void a_failure_in_a_later_batch_halts_the_rest_and_is_retried_first() {
        stage(3, ONE_BY_ONE);
        rollout.report(onlyAdmitted(), "live");
        TestPeer second = onlyAdmitted();
        assertThat(view("phase", "batchSize", "switching")).isEqualTo("rolling 1 1");

        rollout.report(second, "failed");
        assertThat(view("phase", "haltedIn")).isEqualTo("halted rolling");
        assertThat(admitted()).isEmpty();
        promote(ann).isProblem(409, "rollout-not-paused");

        rollout.retry(ann.api()).is(200);
        assertThat(admitted()).containsExactly(second);
    }

    @Test
    void a_machine_that_goes_offline_keeps_its_place_until_a_retry() {
        stage(3, ONE_BY_ONE);
        rollout.report(onlyAdmitted(), "live");
        TestPeer gone = onlyAdmitted();
        fleet.remove(gone);
        signOut(gone);

        assertThat(view("phase", "stuck")).isEqualTo("rolling 1");
        assertThat(admitted()).isEmpty();
        assertThat(new Api(tracker().managementUrl())
                        .get("/actuator/prometheus")
                        .response()
                        .body())
                .containsPattern("\nfileswarm_rollout_stuck_subscribers [1-9]")
                .containsPattern("\nfileswarm_rollout_oldest_seconds\\{phase=\"rolling\"} [0-9]");

        rollout.retry(ann.api()).is(200);
        assertThat(admitted()).hasSize(1);
    }

    @Test
    void a_machine_that_unsubscribes_while_switching_is_counted_as_lost() {
        stage(2, ONE_BY_ONE);

        TestRollout.subscribe(onlyAdmitted()).is(204);

        assertThat(view("lost", "phase")).isEqualTo("1 halted");
    }

    @Test
    void an_offline_canary_holds_up_the_batches_until_a_retry() {
        stage(3, ONE_BY_ONE);
        TestPeer canary = onlyAdmitted();
        rollout.report(canary, "live");
        fleet.remove(canary);
        signOut(canary);
        rollout.report(onlyAdmitted(), "live");
        assertThat(admitted()).isEmpty();

        rollout.retry(ann.api()).is(200);
        assertThat(admitted()).hasSize(1);
    }

    @Test
    void a_canary_that_went_offline_at_another_tracker_holds_up_the_batches_before_its_event_arrives() {
        stage(3, ONE_BY_ONE);
        TestPeer canary = onlyAdmitted();
        rollout.report(canary, "live");
        fleet.remove(canary);
        TestPeer second = onlyAdmitted();
        tracker()
                .bean(MongoOperations.class)
                .getCollection("peers")
                .updateOne(Filters.eq(canary.name()), Updates.set("leaseUntil", Instant.EPOCH));

        rollout.report(second, "live");

        assertThat(admitted()).isEmpty();
    }

    @Test
    void a_subscriber_that_is_held_back_shows_why() {
        stage(2, ONE_BY_ONE);
        TestPeer canary = onlyAdmitted();
        fleet.remove(canary);
        TestPeer other = fleet.getFirst();
        assertThat(show(rollout.subscriber(other), "reason")).isEqualTo("waits for the canaries");

        rollout = start(2, ONE_BY_ONE);
        assertThat(show(rollout.subscriber(canary), "reason")).contains("hook from the previous rollout");
    }

    @Test
    void a_blocked_minority_does_not_hold_up_the_release_and_catches_up_in_batches() {
        subscribe(5);
        rollout = start(1, Map.of("batch", "1", "rollback", "true"));
        fleet.subList(0, 3).forEach(peer -> rollout.report(peer, "live"));
        fleet = fleet.subList(3, 5);
        fleet.forEach(peer -> rollout.report(peer, "waiting", "reason", "the disk is not mounted"));
        assertThat(view("phase", "status")).isEqualTo("released running");

        fleet.forEach(peer -> rollout.report(peer, "staged"));

        assertThat(admitted()).hasSize(1);
        assertThat(show(assignment(subscriber("new")), "maySwitch")).isEqualTo("true");
    }

    @Test
    void the_blocked_flag_overrides_the_reason_and_its_change_frees_a_place_at_once() {
        stage(2, ONE_BY_ONE);
        TestPeer finishing = onlyAdmitted();
        fleet.remove(finishing);
        rollout = start(2, Map.of("batch", "1", "rollback", "true"));
        rollout.report(finishing, "waiting", "reason", "the hook is running", "blocked", false);
        rollout.report(fleet.getFirst(), "staged");
        assertThat(admitted()).isEmpty();

        rollout.report(finishing, "waiting", "blocked", true);

        assertThat(admitted()).isEqualTo(fleet);
    }

    @Test
    void a_halt_does_not_send_machines_on_another_version_to_the_previous_one() {
        subscribe(3);
        rollout = start(3, Map.of("canary", "1", "batch", "1", "previous", "1"));
        rollout.report(fleet.get(0), "staged", "liveVersion", 2);
        rollout.report(fleet.get(1), "failed", "liveVersion", 1);

        assertThat(show(fleet.stream().map(this::assignment).toList(), "phase", "maySwitch"))
                .containsExactly("canary false", "halted false", "halted false");
    }

    @Test
    void a_canary_group_is_waited_for_and_switches_within_the_batch() {
        stage(3, Map.of("canary", "1", "canary-group", "first", "batch", "1"));
        assertThat(admitted()).isEmpty();

        List<TestPeer> group = fleet.subList(0, 2);
        Api operator = tracker().api().as(tracker().operatorToken());
        group.forEach(peer ->
                operator.put("/api/v1/members/" + peer.name() + "/groups/first").is(204));
        await("a canary may switch").until(() -> !admitted().isEmpty());
        rollout.report(onlyAdmitted(), "live");

        assertThat(onlyAdmitted()).isIn(group);
        assertThat(view("phase", "canaryGroup")).isEqualTo("canary first");
        assertThat(all(ann.api(), "/api/v1/subscriptions?group=first&owner=" + ann.name()))
                .hasSize(2);
    }

    @Test
    void a_pause_lasts_until_a_publisher_promotes() {
        stage(2, Map.of("canary", "1", "pause", "true"));
        promote(ann).isProblem(409, "rollout-not-paused");
        TestPeer canary = onlyAdmitted();
        rollout.report(canary, "live");

        promote(canary).isProblem(403, "not-allowed");
        assertThat(rollout.retry(ann.api()).text("phase")).isEqualTo("paused");
        assertThat(admitted()).containsExactly(canary);

        promote(ann).is(200);
        assertThat(admitted()).isEqualTo(fleet);
        promote(ann).is(200);
    }

    @Test
    void concurrent_reports_at_two_trackers_fill_each_batch_exactly() {
        sibling(); // on a busy machine, its start would outlast the subscribers' leases
        subscribe(12);
        rollout = start(1, Map.of("canary", "4", "batch", "4"));
        reportAtOnce(fleet, "staged");

        while (!fleet.isEmpty()) {

            List<TestPeer> batch = admitted();
            assertThat(batch).hasSize(4);
            reportAtOnce(batch, "live");
            fleet.removeAll(batch);
        }

        assertThat(view("status")).isEqualTo("complete");
    }

    @ParameterizedTest
    @CsvSource({
        "batch, 0, batch",
        "batch, 101%, batch",
        "pause, yes, pause",
        "canary-group, @gpu, canary-group",
        "batch, 2, canary",
        "pause, true, canary",
        "canary-group, gpu, canary"
    })
    void a_malformed_or_incomplete_strategy_is_refused(String key, String value, String field) {
        TestVersion version = TestVersion.of(ann, "model", 1);
        version.publish().is(201);

        ann.api()
                .send("PUT", version.path() + "/tags/stable", version.moveRequest("stable", 9, Map.of(key, value)))
                .isProblem(400, "validation-failed")
                .names("attributes." + field);
    }

    private void subscribe(int count) {
        fleet = IntStream.range(0, count)
                .mapToObj(i -> subscriber("web" + i + "x"))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void stage(int count, Map<String, String> strategy) {
        subscribe(count);
        rollout = start(1, strategy);
        fleet.forEach(peer -> rollout.report(peer, "staged"));
    }

    private void reportAtOnce(List<TestPeer> peers, String state) {
        IntStream.range(0, peers.size())
                .mapToObj(i -> (i % 2 == 0 ? tracker() : sibling())
                        .api()
                        .as(peers.get(i).token()))
                .gather(Gatherers.mapConcurrent(8, api -> TestRollout.send(api, List.of(rollout.item(state)))))
                .forEach(answer -> answer.is(204));
    }

    private Api.Answer promote(TestPeer caller) {
        return caller.api().post(rollout.path() + "/promote", null);
    }

    private String view(String... fields) {
        return show(rollout.read().json(), fields);
    }

    private JsonNode assignment(TestPeer peer) {
        return sibling()
                .api()
                .as(peer.token())
                .get("/api/v1/assignments")
                .is(200)
                .json()
                .at("/items/0");
    }

    private List<TestPeer> admitted() {
        return fleet.stream()
                .filter(peer -> assignment(peer).path("maySwitch").asBoolean())
                .toList();
    }

    private TestPeer onlyAdmitted() {
        return assertThat(admitted()).singleElement().actual();
    }
}
