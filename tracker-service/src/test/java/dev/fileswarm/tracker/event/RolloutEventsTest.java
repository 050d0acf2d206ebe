package dev.fileswarm.tracker.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.TestChange;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The {@code assignment} and {@code rollout} events. Changes go to one tracker, and streams are open at another. */
@Tag("slow")
@Tag("rollouts")
class RolloutEventsTest {
    private static final String MODEL = "model, large";

    private final TestPeer ann = peer("ann");
    private final TestPeer web = subscriber("web");

    @Test
    void only_subscribers_hear_of_a_move() {
        TestPeer bystander = peer("bystander");
        TestRollout.subscribe(bystander, ann.name() + "/other:latest").is(204);
        try (EventClient subscribed = listen(web, "");
                EventClient other = listen(bystander, "")) {
            TestRollout.start(ann, MODEL, 1, Map.of());

            assertThat(subscribed.await("assignment", event -> true).data())
                    .isEqualTo(web.api().get("/api/v1/assignments").json().at("/items/0"));

            // Events keep their order, so the bystander would have had the first move before this one.
            TestRollout.start(ann, "other", 1, Map.of());
            other.await("assignment", event -> true);
            assertThat(other.all("assignment"))
                    .map(event -> event.data().at("/move/version/name").asString())
                    .containsOnly("other");
            assertThat(subscribed.all("rollout")).isEmpty();
        }
    }

    @Test
    void a_subscriber_hears_of_each_phase_and_attempt() {
        try (EventClient client = listen(web, "?topics=rollouts")) {
            TestRollout rollout = TestRollout.start(ann, MODEL, 1, Map.of("together", "true"));
            client.await("assignment", event -> event.text("phase").equals("staging"));

            rollout.report(web, "failed");
            client.await("assignment", event -> event.text("phase").equals("halted"));

            rollout.retry(ann.api()).is(200);
            client.await("assignment", event -> event.text("attempt").equals("1"));

            rollout.report(web, "staged", "attempt", 1);
            client.await("assignment", event -> event.text("maySwitch").equals("true"));
        }
    }

    @Test
    void a_canary_is_asked_for_its_report_when_the_soak_is_over() {
        try (EventClient client = listen(web, "")) {
            TestRollout rollout = TestRollout.start(ann, MODEL, 1, Map.of("canary", "1", "soak", "1"));
            client.await("assignment", event -> event.text("maySwitch").equals("true"));
            rollout.report(web, "live", "liveVersion", 1);

            await("a second assignment").until(() -> client.all("assignment").size() > 1);
            assertThat(rollout.read().text("phase")).isEqualTo("canary");
            rollout.report(web, "live", "liveVersion", 1);

            client.await("assignment", event -> event.text("phase").equals("released"));
        }
    }

    @Test
    void an_unhealthy_subscriber_hears_of_a_retry_after_the_release() {
        TestRollout rollout = TestRollout.start(ann, MODEL, 1, Map.of());
        rollout.report(web, "live", "health", Map.of("status", "unhealthy", "version", 1));
        try (EventClient client = listen(web, "")) {
            rollout.retry(ann.api()).is(200);

            assertThat(client.await("assignment", event -> event.text("attempt").equals("1"))
                            .text("phase"))
                    .isEqualTo("released");
        }
    }

    @Test
    void only_the_admitted_subscriber_hears_of_its_turn() {
        try (EventClient admitted = listen(web, "");
                EventClient other = listen(subscriber("other"), "")) {
            TestRollout rollout = TestRollout.start(ann, MODEL, 1, Map.of("canary", "2", "batch", "1"));
            other.await("assignment", event -> true);

            rollout.report(web, "staged");
            admitted.await("assignment", event -> event.text("maySwitch").equals("true"));

            rollout.report(web, "failed");
            other.await("assignment", event -> event.text("phase").equals("halted"));
            assertThat(other.all("assignment"))
                    .map(event -> event.text("phase"))
                    .containsExactly("canary", "halted");
        }
    }

    @Test
    void a_resumed_stream_gets_the_assignment_that_it_missed() {
        String cursor;
        try (EventClient client = listen(web, "")) {
            cursor = client.lastId();
        }
        try (EventClient watcher = listen(ann, watch())) {
            TestRollout.start(ann, MODEL, 1, Map.of());
            watcher.await("rollout", event -> event.text("tag").equals("latest"));
        }

        try (EventClient resumed = EventClient.open(TestTracker.sharedSibling().url(), web.token(), "", cursor)) {
            assertThat(resumed.await("assignment", event -> true)
                            .data()
                            .at("/move/version/number")
                            .asInt())
                    .isEqualTo(1);
        }
    }

    @Test
    void a_watcher_gets_the_current_state_and_then_its_changes() {
        TestPeer leaving = subscriber("leaving");
        TestRollout rollout = TestRollout.start(ann, MODEL, 1, Map.of());
        try (EventClient client = listen(peer("ci"), watch())) {
            assertThat(client.await("rollout", event -> event.text("tag").equals("latest"))
                            .data())
                    .isEqualTo(rollout.read().json());

            leaving.api().delete("/api/v1/sessions/current").is(204);
            client.await("rollout", event -> event.data().at("/counts/offline").asInt() == 1);

            TestRollout.start(ann, "unwatched", 1, Map.of());
            rollout.report(web, "failed");
            client.await("rollout", event -> event.text("status").equals("failed"));

            assertThat(client.all("rollout")).map(event -> event.text("name")).containsOnly(MODEL);
            assertThat(client.all("assignment")).isEmpty();
        }
    }

    @Test
    void a_watcher_learns_nothing_of_a_subscriber_that_blocked_it() {
        TestPeer blocked = peer("blocked");
        web.api().put("/api/v1/blocks/" + blocked.name()).is(201);
        try (EventClient client = listen(blocked, watch())) {
            TestRollout.start(ann, MODEL, 1, Map.of());

            JsonNode counts = client.await("rollout", event -> event.text("tag").equals("latest"))
                    .data()
                    .path("counts");
            assertThat(counts.path("offline").asInt()).isEqualTo(1);
        }
    }

    @Test
    void a_watcher_hears_of_an_archives_report_to_another_tracker() {
        TestRollout.start(ann, "archived", 1, Map.of());
        TestPeer vault = peer("vault");
        vault.api()
                .send(
                        "PUT",
                        "/api/v1/subscriptions",
                        Map.of("items", List.of(), "archives", List.of(Map.of("owner", ann.name()))))
                .is(204);
        try (EventClient client = listen(peer("ci"), "?watch=" + ann.name() + "/archived")) {
            client.await("archives", event -> event.text("name").equals("archived"));

            vault.api()
                    .send(
                            "PUT",
                            "/api/v1/archives/" + ann.name() + "/archived",
                            Map.of("versions", List.of(Map.of("number", 1, "state", "archived"))))
                    .is(204);

            client.await("archives", _ -> client.all("archives").size() == 2);
        }
    }

    @Test
    void a_small_change_comes_whole_to_the_watchers_that_may_read_it() {
        TestVersion secret = TestVersion.of(ann, "secret", 1);
        TestVersion open = TestVersion.of(ann, "open", 1);
        secret.publish().is(201);
        open.publish().is(201);
        String salt = ann.api()
                .send("PUT", secret.path() + "/readers", Map.of("readers", List.of(web.name())))
                .is(200)
                .text("salt");
        String query = "?topics=rollouts&watch=" + ann.name() + "/secret&watch=" + ann.name() + "/open";
        // Only the tracker that takes a change relays it.
        URI url = TestTracker.shared().url();
        try (EventClient reader = EventClient.open(url, web.token(), query, null);
                EventClient stranger = EventClient.open(url, peer("eve").token(), query, null)) {
            Stream.of(reader, stranger).forEach(client -> client.await("rollout", _ -> true));
            TestChange change = TestChange.after(secret.withAttributes(Map.of("private", salt)));
            change.publish().is(201);
            TestChange.after(open).publish().is(201);

            JsonNode event = reader.await("change", _ -> true).data();
            assertThat(event.get("change").asString()).isEqualTo(change.encoded());
            assertThat(event.get("tag"))
                    .isEqualTo(ann.api().get(secret.path() + "/tags/latest").json());
            assertThat(stranger.await("change", _ -> true)
                            .data()
                            .at("/tag/version/name")
                            .asString())
                    .isEqualTo("open");
        }
    }

    @Test
    void a_watch_must_name_an_artifact() {
        for (String watch :
                List.of("model", "ann/model:latest", "ann/", "/model", "ann/m" + "&watch=ann/m".repeat(100))) {
            ann.api()
                    .get("/api/v1/events?watch=" + watch)
                    .isProblem(400, "validation-failed")
                    .names("watch");
        }
    }

    private String watch() {
        return "?topics=rollouts&watch=" + URLEncoder.encode(ann.name() + "/" + MODEL, StandardCharsets.UTF_8);
    }

    private TestPeer subscriber(String name) {
        TestPeer peer = peer(name);
        TestRollout.subscribe(peer, ann.name() + "/" + MODEL + ":latest").is(204);
        return peer;
    }

    private static TestPeer peer(String name) {
        return TestPeer.registered(TestTracker.shared().api(), TestPeer.freshName(name));
    }

    private static EventClient listen(TestPeer peer, String query) {
        return EventClient.open(TestTracker.sharedSibling().url(), peer.token(), query, null);
    }
}
