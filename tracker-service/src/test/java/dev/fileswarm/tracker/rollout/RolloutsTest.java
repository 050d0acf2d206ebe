package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.contract.ContractCheck;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reports, phases and retries, over the wire. */
class RolloutsTest extends RolloutFixture {
    private static final Map<String, String> ONE_CANARY = Map.of("canary", "1");
    private static final Map<String, String> TOGETHER = Map.of("together", "true");

    /** Another tracker on the same store. */
    TestTracker sibling() {
        return TestTracker.sharedSibling();
    }

    @Test
    void only_the_owner_writers_the_operator_and_the_machine_itself_see_what_its_hook_and_check_printed() {
        TestPeer web = subscriber("web");
        TestPeer other = subscriber("other");
        TestPeer writer = peer("writer");
        TestRollout rollout = start(1, Map.of());
        List<Map<String, Object>> writers = List.of(body("name", writer.name(), "key", writer.key()));
        String artifact = TestVersion.path(ann.name(), "model");
        ann.api()
                .send("PUT", artifact + "/writers", TestWriters.request(ann, ann, "model", 1, writers))
                .is(200);
        Map<String, Object> health = body("status", "unhealthy", "version", 1, "reason", "check: hunter2");
        rollout.report(web, "failed", "reason", "hook: hunter2", "health", health);
        String subscribers = rollout.path() + "/subscribers";
        Api operator = tracker().api().as(tracker().operatorToken());

        for (Api entitled : List.of(ann.api(), writer.api(), web.api(), operator))
            assertThat(entitled.get(subscribers).is(200).response().body()).contains("hook: hunter2", "check: hunter2");
        for (Api outsider : List.of(other.api(), tracker().api())) {
            assertThat(outsider.get(subscribers).is(200).response().body())
                    .contains("failed", "unhealthy", "only the owner");
            for (ContractCheck.Operation read : ContractCheck.emitted().operations()) {
                if (!read.method().equals("GET") || read.path().endsWith("/events")) continue;
                String path = read.path()
                        .replace("{owner}/{name}", ann.name() + "/model")
                        .replace("{tag}", "latest")
                        .replaceAll("\\{\\w+}", web.name());
                assertThat(outsider.get(path).response().body()).as(path).doesNotContain("hunter2");
            }
        }
        assertThat(operator.get("/api/v1/audit?limit=1000").is(200).response().body())
                .doesNotContain("hunter2");
    }

    @Test
    void a_rollout_is_complete_once_all_that_were_online_at_the_start_are_live() {
        TestPeer one = subscriber("a");
        TestPeer two = subscriber("b");
        signOut(subscriber("c"));
        TestRollout rollout = start(1, Map.of());
        subscriber("d");

        rollout.report(one, "live", "liveVersion", 1);
        rollout.report(two, "downloading", "bytesDone", 4, "bytesTotal", 9, "bytesPerSecond", 2, "bytesReceived", 3);

        assertThat(show(rollout.subscribers(), "state", "required"))
                .containsExactly("live true", "downloading true", "offline false", "waiting false");
        assertThat(show(rollout.subscriber(two), "bytesDone", "bytesTotal", "bytesPerSecond", "bytesReceived"))
                .isEqualTo("4 9 2 3");
        assertThat(show(rollout.read().json(), "version", "size", "subscribers", "counts/offline", "pending", "status"))
                .isEqualTo("1 9 4 1 1 running");

        rollout.report(two, "live");
        signOut(two);

        assertThat(show(rollout.read().json(), "counts/live", "pending", "status"))
                .isEqualTo("2 0 complete");
        assertThat(show(all(tracker().api(), rollout.path() + "/subscribers?state=live"), "peer"))
                .containsExactly(one.name(), two.name());
        assertThat(all(tracker().api(), rollout.path() + "/subscribers")).isEqualTo(rollout.subscribers());
    }

    @Test
    void without_a_strategy_a_failure_halts_nothing() {
        TestPeer one = subscriber("a");
        TestPeer two = subscriber("b");
        TestRollout rollout = start(1, Map.of());

        rollout.report(one, "failed", "reason", "exit 1\n\u001b[31m<b>\0");

        assertThat(show(rollout.read().json(), "phase", "status")).isEqualTo("released failed");
        assertThat(rollout.subscriber(one).path("reason").asString()).isEqualTo("exit 1\n\uFFFD[31m<b>\uFFFD");
        assertThat(assignment(two.api())).isEqualTo("released 0 true");
    }

    @Test
    void a_failed_canary_halts_the_rest_until_a_retry_succeeds() {
        List<TestPeer> fleet = List.of(subscriber("a"), subscriber("b"), subscriber("c"));
        TestRollout rollout = start(1, ONE_CANARY);
        TestPeer canary = canaryOf(rollout, fleet);
        TestPeer other =
                fleet.stream().filter(peer -> peer != canary).findFirst().orElseThrow();
        assertThat(assignment(canary.api())).isEqualTo("canary 0 true");
        assertThat(assignment(other.api())).isEqualTo("canary 0 false");

        rollout.report(other, "staged");
        rollout.report(canary, "failed");
        assertThat(assignment(other.api())).isEqualTo("halted 0 false");

        assertThat(show(rollout.retry(ann.api()).is(200).json(), "phase", "attempt", "status", "counts/staged"))
                .isEqualTo("canary 1 running 1");
        rollout.report(canary, "failed", "reason", "a late report of the first attempt");
        assertThat(assignment(canary.api())).isEqualTo("canary 1 true");

        rollout.report(canary, "live", "attempt", 1);
        assertThat(assignment(other.api())).isEqualTo("released 1 true");
    }

    @Test
    void a_canary_that_goes_offline_is_replaced_without_anybody_asking() {
        List<TestPeer> fleet = List.of(subscriber("a"), subscriber("b"));
        TestPeer canary = canaryOf(start(1, ONE_CANARY), fleet);
        TestPeer other = fleet.get(1 - fleet.indexOf(canary));

        signOut(canary);

        await("the other is the canary").until(() -> assignment(other.api()).equals("canary 0 true"));
    }

    @Test
    void with_nobody_online_the_first_subscriber_becomes_the_canary() {
        TestRollout rollout = start(1, ONE_CANARY);
        assertThat(show(rollout.read().json(), "phase", "status")).isEqualTo("canary running");

        TestPeer first = subscriber("a");

        await("it is the canary").until(() -> assignment(first.api()).equals("canary 0 true"));
    }

    @Test
    void nobody_switches_together_before_all_have_staged_whichever_tracker_they_use() {
        TestPeer one = subscriber("a");
        Api two = sibling().api().as(subscriber("b").token());
        TestRollout rollout = start(1, TOGETHER);

        rollout.report(one, "staged");
        assertThat(assignment(two)).isEqualTo("staging 0 false");

        TestRollout.send(two, List.of(rollout.item("staged"))).is(204);
        assertThat(assignment(one.api())).isEqualTo("released 0 true");
        assertThat(sibling().api().get(rollout.path()).json())
                .isEqualTo(rollout.read().json());
    }

    @Test
    void concurrent_reports_and_retries_on_two_trackers_are_all_kept() {
        List<TestPeer> fleet =
                IntStream.range(0, 12).mapToObj(i -> subscriber("web" + i)).toList();
        TestRollout rollout = start(1, TOGETHER);

        IntStream.range(0, fleet.size())
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> {
                            Api api = (i % 2 == 0 ? tracker() : sibling()).api();
                            rollout.retry(api.as(ann.token())).is(200);
                            TestRollout.send(api.as(fleet.get(i).token()), List.of(rollout.item("staged")))
                                    .is(204);
                        },
                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(assignment(fleet.getFirst().api())).isEqualTo("released 12 true");
    }

    @Test
    void a_new_move_supersedes_a_halted_rollout() {
        TestPeer web = subscriber("web");
        start(1, Map.of()).report(web, "live", "liveVersion", 1);
        TestRollout halted = start(2, TOGETHER);
        halted.report(web, "failed", "liveVersion", 1, "reason", "no space");
        assertThat(halted.read().text("phase")).isEqualTo("halted");

        TestRollout next = start(3, Map.of("canary", "50%", "previous", "1"));

        assertThat(show(next.read().json(), "version", "previous", "canary", "together", "phase", "status"))
                .isEqualTo("3 1 50% false canary running");
        assertThat(show(next.subscriber(web), "state", "liveVersion", "reason")).isEqualTo("waiting 1 -");
    }

    @Test
    void a_record_that_a_killed_tracker_never_wrote_is_derived_by_the_next_request() {
        TestPeer web = subscriber("web");
        start(1, ONE_CANARY);
        RolloutStore store = tracker().bean(RolloutStore.class);

        store.delete(store.find(modelId()).orElseThrow());

        assertThat(assignment(sibling().api().as(web.token()))).isEqualTo("canary 0 true");
    }

    @Test
    void a_transition_that_a_killed_tracker_never_made_is_made_by_another_trackers_sweep() {
        TestPeer web = subscriber("web");
        TestRollout rollout = start(1, ONE_CANARY);
        Report live = Report.inferred(rollout.counter(), 0, State.LIVE, 1L, null);
        String member = Membership.of(tracker().bean(Peers.class).known(new PeerName(web.name())))
                .text();
        tracker()
                .bean(ReportStore.class)
                .saveAll(List.of(new ReportDocument(modelId().key(), member, live, Instant.now())));

        sibling().bean(RolloutSweeper.class).advance();

        assertThat(assignment(web.api())).isEqualTo("released 0 true");
    }

    @Test
    void a_gated_rollout_is_swept_only_while_a_subscriber_is_online() {
        RolloutStore store = tracker().bean(RolloutStore.class);
        start(1, TOGETHER);
        assertThat(store.activeIds()).doesNotContain(modelId());

        TestPeer web = subscriber("web");
        await("it is swept").until(() -> store.activeIds().contains(modelId()));

        TestRollout.subscribe(web).is(204);
        await("it is left alone").until(() -> !store.activeIds().contains(modelId()));
    }

    @Test
    void the_sequence_includes_plausible_numbers_that_only_subscribers_remember() {
        TestRollout restored = start(1, Map.of());
        String sequence = TestVersion.path(ann.name(), "model") + "/sequence";

        restored.report(subscriber("a"), "failed", "liveVersion", 3);
        assertThat(ann.api().get(sequence).text("lastNumber")).isEqualTo("3");

        restored.report(subscriber("b"), "failed", "liveVersion", 3, "highestVersion", 5);
        restored.report(subscriber("c"), "failed", "highestVersion", 999_999_999);
        assertThat(ann.api().get(sequence).text("lastNumber")).isEqualTo("5");
    }

    @Test
    void the_sequence_has_the_highest_plausible_counter_that_subscribers_remember() {
        TestRollout restored = start(1, Map.of());
        String sequence = TestVersion.path(ann.name(), "model") + "/sequence";
        long ahead = tracker().clock().millis() + Duration.ofDays(30).toMillis();

        restored.report(subscriber("a"), "failed", "highestCounter", ahead);
        restored.report(subscriber("b"), "failed", "highestCounter", 999_999_999_999_999L);

        assertThat(ann.api().get(sequence).text("reportedCounter")).isEqualTo(Long.toString(ahead));
        assertThat(ann.api().get(sequence).text("lastCounter")).isEqualTo(Long.toString(restored.counter()));
    }

    @Test
    void the_sweep_removes_what_an_interrupted_removal_left() {
        TestPeer web = subscriber("web");
        TestRollout rollout = start(1, Map.of());
        rollout.report(web, "live");
        ReportStore reports = tracker().bean(ReportStore.class);
        ReportDocument kept = reports.about(modelId()).getFirst();
        Membership gone = new Membership(new PeerName(TestPeer.freshName("gone")), Instant.EPOCH);
        String removedTag = ann.name() + "/removed:latest";
        reports.saveAll(List.of(
                new ReportDocument(kept.rollout(), gone.text(), kept.report(), kept.updatedAt()),
                new ReportDocument(removedTag, kept.member(), kept.report(), kept.updatedAt())));
        tracker()
                .bean(SubscriptionStore.class)
                .save(SubscriptionsDocument.of(gone, List.of(Subscription.parse(kept.rollout()))));
        tracker()
                .bean(RolloutStore.class)
                .compareAndSet(
                        null,
                        new RolloutDocument(
                                removedTag,
                                1,
                                0,
                                Instant.EPOCH,
                                List.of(),
                                null,
                                Phase.RELEASED,
                                null,
                                0,
                                List.of(),
                                null,
                                null,
                                null,
                                null,
                                null,
                                List.of()));
        assertThat(rollout.read().text("subscribers")).isEqualTo("1");

        tracker().bean(RolloutSweeper.class).clean();

        assertThat(stored(ReportStore.REPORTS, "rollout", ann.name())).isEqualTo(1);
        assertThat(stored(SubscriptionStore.SUBSCRIPTIONS, "member", gone.text()))
                .isZero();
        assertThat(stored(RolloutStore.ROLLOUTS, "_id", removedTag)).isZero();
        assertThat(rollout.read().text("status")).isEqualTo("complete");
    }

    @Test
    void a_rollout_goes_with_its_tag_and_its_artifact() {
        TestRollout rollout = start(1, Map.of());
        rollout.report(subscriber("web"), "live");
        String artifact = TestVersion.path(ann.name(), "model");

        ann.api().delete(artifact + "/tags/latest").is(204);
        ann.api().get(rollout.path()).isProblem(404, "tag-not-found");
        rollout.retry(ann.api()).isProblem(404, "tag-not-found");
        assertThat(stored(ReportStore.REPORTS, "rollout", ann.name())).isZero();

        ann.api().delete(artifact).is(204);
        ann.api().get(rollout.path() + "/subscribers").isProblem(404, "artifact-not-found");
        assertThat(stored(RolloutStore.ROLLOUTS, "_id", ann.name())).isZero();
    }

    @Test
    void a_report_about_another_tag_or_a_missing_one_is_not_stored() {
        TestPeer web = peer("web");
        TestRollout.subscribe(web, ann.name() + "/*:latest").is(204);
        TestRollout rollout = start(1, Map.of());

        TestRollout.send(
                        web.api(),
                        List.of(rollout.item("failed", "tag", "upload"), rollout.item("failed", "name", "missing")))
                .is(204);
        rollout.report(peer("stranger"), "failed");

        assertThat(stored(ReportStore.REPORTS, "rollout", ann.name())).isZero();
    }

    @Test
    void an_invalid_report_is_refused_whole() {
        TestPeer web = subscriber("web");
        TestRollout rollout = start(1, Map.of());
        Map<String, Object> withoutCounter = rollout.item("live");
        withoutCounter.remove("counter");
        Map.of(
                        "items[1].state", rollout.item("offline"),
                        "items[1].counter", withoutCounter,
                        "items[1].bytesDone", rollout.item("live", "bytesDone", -1),
                        "items[1].reason", rollout.item("failed", "reason", "x".repeat(2_001)))
                .forEach((field, item) -> TestRollout.send(web.api(), List.of(rollout.item("live"), item))
                        .isProblem(400, "validation-failed")
                        .names(field));
        for (String state : List.of("archived", "LIVE", "sleeping", "", " live", "3"))
            TestRollout.send(web.api(), List.of(rollout.item(state)))
                    .isProblem(400, "validation-failed")
                    .names("items[0].state");
        TestRollout.send(web.api(), List.of(rollout.item("live", "state", 3)))
                .isProblem(400, "malformed-request")
                .names("items[0].state");
        TestRollout.send(web.api(), Collections.nCopies(101, rollout.item("live")))
                .isProblem(400, "validation-failed");
        assertThat(rollout.read().at("/counts/waiting")).isEqualTo("1");

        rollout.report(web, "failed", "reason", "💥".repeat(2_000));
        assertThat(rollout.subscriber(web).path("reason").asString()).isEqualTo("💥".repeat(2_000));
    }

    @Test
    void after_a_retry_an_online_subscriber_is_live_only_once_it_confirms_that() {
        TestPeer web = subscriber("web");
        TestRollout rollout = start(1, Map.of());
        rollout.report(web, "live");

        assertThat(show(rollout.retry(ann.api()).is(200).json(), "status", "counts/live"))
                .isEqualTo("running 0");
        assertThat(listed("?status=complete&owner=" + ann.name())).isEmpty();

        rollout.report(web, "live", "attempt", 1);
        assertThat(listed("?status=complete&owner=" + ann.name())).containsExactly("model latest");
    }

    @Test
    void a_subscriber_cannot_retry_and_an_operator_can() {
        TestRollout rollout = start(1, Map.of());

        rollout.retry(subscriber("web").api()).isProblem(403, "not-allowed");
        rollout.retry(tracker().api()).isProblem(401, "not-signed-in");

        assertThat(rollout.retry(tracker().api().as(tracker().operatorToken()))
                        .is(200)
                        .text("attempt"))
                .isEqualTo("1");
    }

    @Test
    void rollouts_are_listed_and_filtered() {
        String data = TestPeer.freshName("data");
        start(1, Map.of()).report(subscriber("web"), "live");
        TestRollout.start(ann, data, 1, Map.of());

        assertThat(listed("?owner=" + ann.name()))
                .containsExactly(data + " latest", data + " upload", "model latest", "model upload");
        assertThat(listed("?name=" + data)).containsExactly(data + " latest", data + " upload");
        assertThat(listed("?name=model&status=complete&owner=" + ann.name())).containsExactly("model latest");
        assertThat(listed("")).containsExactly("model latest");
        ann.api().get("/api/v1/rollouts?status=done").isProblem(400, "validation-failed");
    }

    @Test
    void a_subscriber_that_blocks_the_reader_looks_offline_and_silent() {
        TestPeer web = subscriber("web");
        TestPeer reader = peer("reader");
        web.api().put("/api/v1/blocks/" + reader.name()).is(201);
        TestRollout rollout = start(1, ONE_CANARY);

        rollout.report(web, "downloading", "bytesDone", 4);

        String[] fields = {"state", "online", "required", "canary", "bytesDone"};
        assertThat(show(rollout.subscribers(), fields)).containsExactly("downloading true true true 4");
        assertThat(show(all(reader.api(), rollout.path() + "/subscribers"), fields))
                .containsExactly("offline false false false -");
        assertThat(reader.api().get(rollout.path()).at("/counts/offline")).isEqualTo("1");
        assertThat(show(all(reader.api(), "/api/v1/subscriptions?peer=" + web.name()), "online"))
                .containsExactly("false");
    }

    @Test
    void metrics_count_phases_and_states_without_naming_anybody() {
        start(1, ONE_CANARY);
        TestPeer web = subscriber("web");
        start(2, TOGETHER).report(web, "failed");

        Api management = new Api(tracker().managementUrl());
        String metrics = await("the store answers a scrape in time")
                .until(
                        () -> management
                                .get("/actuator/prometheus")
                                .is(200)
                                .response()
                                .body(),
                        text -> text.lines().noneMatch(line -> line.matches("fileswarm_(subscriber|rollouts).* NaN")));

        assertThat(metrics)
                .containsPattern("\nfileswarm_subscribers [1-9]")
                .containsPattern("\nfileswarm_rollouts\\{phase=\"halted\"} [1-9]")
                .containsPattern("\nfileswarm_subscriber_states\\{state=\"failed\"} [1-9]")
                .containsPattern("\nfileswarm_rollout_transitions_total\\{phase=\"canary\"} [1-9]")
                .containsPattern("\nfileswarm_subscriber_transitions_total\\{state=\"failed\"} [1-9]")
                .doesNotContain(ann.name(), web.name());
    }

    private TagId modelId() {
        return TagId.of(new PeerName(ann.name()), "model", "latest");
    }

    /** Ann's rollouts in a list. */
    private List<String> listed(String query) {
        return all(ann.api(), "/api/v1/rollouts" + query).stream()
                .filter(rollout -> rollout.path("owner").asString().equals(ann.name()))
                .map(rollout -> show(rollout, "name", "tag"))
                .toList();
    }

    private static TestPeer canaryOf(TestRollout rollout, List<TestPeer> fleet) {
        List<TestPeer> canaries = fleet.stream()
                .filter(peer -> rollout.subscriber(peer).path("canary").asBoolean())
                .toList();
        assertThat(canaries).hasSize(1);
        return canaries.getFirst();
    }

    /** The phase, attempt and maySwitch of a subscriber's first assignment. */
    private static String assignment(Api subscriber) {
        return show(
                subscriber.get("/api/v1/assignments").is(200).json().at("/items/0"), "phase", "attempt", "maySwitch");
    }
}
