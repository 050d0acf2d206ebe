package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestVersion;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Health and soaks through the REST API. {@link ServingRulesTest} has the rules' corner cases. */
@Tag("slow")
@Tag("rollouts")
class HealthTest extends RolloutFixture {

    private TestRollout rollout;

    @Test
    void only_a_healthy_machine_counts_as_live() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of());
        String[] totals = {"status", "counts/live", "counts/staged", "counts/unhealthy", "counts/offline"};

        live(web, "starting");
        assertThat(view(totals)).isEqualTo("running 0 1 0 0");
        live(web, "healthy");
        assertThat(view(totals)).isEqualTo("complete 1 0 0 0");
        rollout.report(web, "live", "health", body("status", "unhealthy", "version", 7));
        assertThat(view(totals)).isEqualTo("running 0 0 1 0");
        live(web, "unhealthy");
        assertThat(view(totals)).isEqualTo("failed 0 0 1 0");
        assertThat(metrics()).containsPattern("\nfileswarm_subscriber_health\\{status=\"unhealthy\"} [1-9]");
        signOut(web);
        assertThat(view(totals)).isEqualTo("running 0 0 0 1");
    }

    @Test
    void a_healthy_machine_is_not_live_once_it_is_offline_and_the_rollout_does_not_wait_for_it() {
        List<TestPeer> fleet = List.of(subscriber("web"), subscriber("web"));
        rollout = start(1, Map.of());
        fleet.forEach(peer -> live(peer, "healthy"));

        signOut(fleet.getFirst());
        assertThat(view("status", "counts/live", "counts/offline")).isEqualTo("complete 1 1");
        signOut(fleet.getLast());
        assertThat(view("status", "counts/live", "counts/offline")).isEqualTo("running 0 2");
    }

    @Test
    void health_outlasts_a_move_and_is_not_blamed_on_it() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of());
        live(web, "unhealthy");

        rollout = start(2, Map.of("canary", "1"));

        assertThat(view("phase", "status")).isEqualTo("canary running");
        assertThat(show(rollout.subscriber(web), "state", "health/status", "health/version", "health/reason"))
                .isEqualTo("waiting unhealthy 1 exit\uFFFD");
    }

    @Test
    void a_halt_names_a_machine_that_has_recovered_and_comes_again_if_a_retry_does_not_help() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of("canary", "1", "pause", "true"));
        live(web, "healthy");
        live(web, "unhealthy");
        assertThat(rollout.retry(ann.api()).text("phase")).isEqualTo("canary");
        live(web, "unhealthy", 1);
        assertThat(view("phase")).isEqualTo("halted");

        live(web, "healthy", 1);

        assertThat(show(rollout.subscriber(web), "reason")).isEqualTo("was unhealthy, which halted the rollout");
        assertThat(rollout.retry(ann.api()).text("phase")).isEqualTo("canary");
    }

    @Test
    void after_a_retry_an_unhealthy_machine_is_neither_failed_nor_live_until_its_restart_has_ended() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of());
        live(web, "unhealthy");
        assertThat(move(0)).isEqualTo("failed 0 0 1");
        String[] totals = {"attempt", "status", "counts/live", "counts/unhealthy"};

        assertThat(show(rollout.retry(ann.api()).json(), totals)).isEqualTo("1 running 0 0");
        live(web, "starting", 1);
        assertThat(view(totals)).isEqualTo("1 running 0 0");
        assertThat(move(0)).as("a restart does not make the version good").isEqualTo("failed 0 0 1");

        live(web, "healthy", 1);
        assertThat(view(totals)).isEqualTo("1 complete 1 0");
        assertThat(move(0)).isEqualTo("good 1 0 0");
    }

    @Test
    void after_a_retry_the_batches_wait_for_a_restarted_server() {
        TestPeer first = subscriber("web");
        TestPeer second = subscriber("web");
        rollout = start(1, Map.of("canary", "1", "batch", "2"));
        boolean isCanary = rollout.subscriber(first).path("canary").asBoolean();
        TestPeer sick = isCanary ? first : second;
        TestPeer next = isCanary ? second : first;
        live(sick, "healthy");
        live(sick, "unhealthy");

        rollout.retry(ann.api()).is(200);
        rollout.report(next, "staged", "attempt", 1);
        assertThat(view("phase", "switching")).isEqualTo("rolling 0");
        live(sick, "starting", 1);
        assertThat(view("phase", "switching")).isEqualTo("rolling 0");

        live(sick, "healthy", 1);
        assertThat(view("phase", "switching")).isEqualTo("rolling 1");
    }

    @Test
    void a_retry_goes_on_without_an_unhealthy_machine_that_is_offline() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of("canary", "1"));
        live(web, "unhealthy");
        signOut(web);

        assertThat(view("phase")).isEqualTo("halted");
        assertThat(rollout.retry(ann.api()).text("phase")).isEqualTo("canary");
    }

    @Test
    void an_outcome_follows_the_majority_until_the_version_is_superseded() {
        List<TestPeer> fleet = List.of(subscriber("web"), subscriber("web"));
        rollout = start(1, Map.of());
        fleet.forEach(peer -> live(peer, "healthy"));
        assertThat(move(0)).isEqualTo("good 2 0 0");
        fleet.forEach(peer -> live(peer, "unhealthy"));
        assertThat(move(0)).isEqualTo("failed 0 0 2");
        live(fleet.getFirst(), "healthy");
        assertThat(move(0)).isEqualTo("good 1 0 1");

        live(fleet.getFirst(), "unhealthy");
        start(2, Map.of());
        fleet.forEach(peer -> live(peer, "healthy"));

        assertThat(move(1)).isEqualTo("failed 0 0 2");
    }

    @Test
    void a_retry_repairs_the_failure_of_a_canary_that_was_live() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of("canary", "1", "soak", "600"));
        live(web, "healthy");
        assertThat(move(0)).isEqualTo("unfinished 1 0 0");
        rollout.report(web, "failed");
        assertThat(move(0)).isEqualTo("failed 0 1 0");

        rollout.retry(ann.api()).is(200);
        live(web, "healthy", 1);
        promote().is(200);

        assertThat(move(0)).isEqualTo("good 1 0 0");
    }

    @Test
    void a_soak_is_shown_and_can_be_promoted_once_its_canaries_are_live() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of("canary", "1", "soak", "600", "pause", "true"));
        assertThat(view("soakSeconds", "soakRemainingSeconds", "soaking", "soakUnchecked"))
                .isEqualTo("600 600 - -");
        assertThat(ann.api().get(rollout.path() + "/moves").at("/items/0/soakRemainingSeconds"))
                .isEqualTo("600");
        assertThat(metrics()).containsPattern("\nfileswarm_rollout_soak_remaining_seconds [1-9]");
        promote().isProblem(409, "rollout-not-paused");

        rollout.report(web, "live");
        assertThat(view("phase", "soaking", "soakUnchecked")).isEqualTo("canary true true");
        live(web, "healthy");
        assertThat(view("phase", "soaking", "soakUnchecked")).isEqualTo("canary true -");

        assertThat(show(promote().json(), "phase", "soakRemainingSeconds")).isEqualTo("released -");
    }

    @Test
    void a_heartbeat_after_the_soak_releases_the_version() {
        TestPeer web = subscriber("web");
        rollout = start(1, Map.of("canary", "1", "soak", "1"));
        live(web, "healthy");
        assertThat(view("phase")).isEqualTo("canary");

        await().until(() -> {
            web.api().post("/api/v1/peers/" + web.name() + "/heartbeat", null);
            return view("phase").equals("released");
        });
    }

    @Test
    void a_soak_ends_when_every_canary_has_repeated_its_report_after_its_time() {
        TestPeer web = subscriber("web");
        TestPeer silent = subscriber("web");
        rollout = start(1, Map.of("canary", "2", "soak", "1"));
        live(web, "healthy");
        live(silent, "healthy");
        String changedAt = show(rollout.subscriber(web), "updatedAt");
        Instant end = Instant.now().plusSeconds(1);
        await().until(() -> Instant.now().isAfter(end));

        live(web, "healthy");
        assertThat(view("phase")).isEqualTo("canary");
        live(silent, "healthy");

        assertThat(view("phase")).isEqualTo("released");
        assertThat(show(rollout.subscriber(web), "updatedAt")).isEqualTo(changedAt);
    }

    @ParameterizedTest
    @CsvSource({
        "0, canary, 1, soak",
        "10m, canary, 1, soak",
        "2592001, canary, 1, soak",
        "5, rollback, true, soak",
        "5, together, true, canary"
    })
    void an_invalid_soak_is_refused(String soak, String key, String value, String field) {
        TestVersion version = TestVersion.of(ann, "model", 1);
        version.publish().is(201);

        ann.api()
                .send(
                        "PUT",
                        version.path() + "/tags/latest",
                        version.moveRequest("latest", 2, Map.of("soak", soak, key, value)))
                .isProblem(400, "validation-failed")
                .names("attributes." + field);
    }

    @ParameterizedTest
    @CsvSource({"sick, 1, 1", "' healthy', 1, 1", ", 1, 1", "healthy, , 1", "healthy, -1, 1", "unhealthy, 1, 2001"})
    void invalid_health_is_refused(String status, Long version, int reasonLength) {
        Map<String, Object> health = body("status", status, "version", version, "reason", "x".repeat(reasonLength));

        TestRollout.send(ann.api(), List.of(start(1, Map.of()).item("live", "health", health)))
                .isProblem(400, "validation-failed");
    }

    private void live(TestPeer peer, String status) {
        live(peer, status, 0);
    }

    private void live(TestPeer peer, String status, int attempt) {
        String reason = status.equals("unhealthy") ? "exit\u001b" : null;
        Map<String, Object> health = body("status", status, "version", rollout.number(), "reason", reason);
        rollout.report(peer, "live", "attempt", attempt, "liveVersion", rollout.number(), "health", health);
    }

    private Api.Answer promote() {
        return ann.api().post(rollout.path() + "/promote", null);
    }

    private String view(String... fields) {
        return show(rollout.read().json(), fields);
    }

    private String move(int age) {
        return show(
                ann.api().get(rollout.path() + "/moves").json().at("/items/" + age),
                "outcome",
                "live",
                "failed",
                "unhealthy");
    }

    private String metrics() {
        return new Api(tracker().managementUrl())
                .get("/actuator/prometheus")
                .response()
                .body();
    }
}
