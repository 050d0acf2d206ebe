package dev.fileswarm.tracker.startup.backup;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.startup.InProcessTracker;
import dev.fileswarm.tracker.startup.cli.TrackerCommand;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.OperatorToken;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What a restored tracker believes about a machine that has not reported since. Each test has its own artifact. */
@Tag("slow")
@Tag("tracker")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AfterRestoreTest {
    private static final String ARCHIVES = "/api/v1/archives/ann/live";
    private static final Map<String, Object> ARCHIVED =
            body("versions", List.of(body("number", 1, "state", "archived")));

    private InProcessTracker tracker;
    private TestPeer ann;
    private TestPeer web;
    private Api operator;

    @BeforeAll
    void backUpAndRestore(@TempDir Path folder) {
        try (InProcessTracker lost = InProcessTracker.start(folder.resolve("lost"))) {
            ann = TestPeer.registered(lost.api(), "ann");
            web = TestPeer.registered(lost.api(), "web");
            report();
        }
        Path data = folder.resolve("new");
        backups(data).restore(backups(folder.resolve("lost")).take(folder, Instant.now()));
        tracker = InProcessTracker.start(data);
        ann = ann.at(tracker.api());
        web = web.at(tracker.api());
        ann.signIn(0, 0).is(201);
        web.signIn(0, 0).is(201);
        operator = tracker.api().as(OperatorToken.in(new DataFolder(data)).text());
    }

    private void report() {
        TestRollout.subscribe(web, "ann/*:latest").is(204);
        start("live", Map.of()).report(web, "live", "liveVersion", 1);
        start("soaking", Map.of("canary", "1", "soak", "3600")).report(web, "live", "liveVersion", 1);
        start("failed", Map.of()).report(web, "failed");
        TestRollout unhealthy = start("unhealthy", Map.of());
        unhealthy.report(web, "live", "liveVersion", 1);
        assertThat(outcomeOf(unhealthy)).isEqualTo("good");
        unhealthy.report(web, "live", "liveVersion", 1, "health", body("status", "unhealthy", "version", 1));
        ann.api()
                .send(
                        "PUT",
                        "/api/v1/subscriptions",
                        body("items", List.of(), "archives", List.of(body("owner", "ann"))))
                .is(204);
        ann.api().send("PUT", ARCHIVES, ARCHIVED).is(204);
    }

    @AfterAll
    void stop() {
        tracker.close();
    }

    @Test
    void a_subscriber_is_live_only_once_it_has_said_so_again() {
        TestRollout rollout = rollout("live");
        assertThat(stateIn(rollout)).isEqualTo("waiting");
        assertThat(rollout.subscriber(web).hasNonNull("liveVersion")).isFalse();
        assertThat(outcomeOf(rollout)).isEqualTo("good");

        rollout.report(web, "live", "liveVersion", 1);

        assertThat(stateIn(rollout)).isEqualTo("live");
    }

    @Test
    void a_canary_from_the_backup_releases_nothing() {
        TestRollout rollout = rollout("soaking");

        ann.api().post(rollout.path() + "/promote", null);

        assertThat(rollout.read().text("phase")).isEqualTo("canary");
    }

    @Test
    void health_is_unknown_and_a_bad_version_stays_bad() {
        assertThat(rollout("unhealthy").subscriber(web).hasNonNull("health")).isFalse();
        assertThat(outcomeOf(rollout("unhealthy"))).isEqualTo("failed");
        assertThat(stateIn(rollout("failed"))).isEqualTo("failed");
    }

    @Test
    void an_archive_holds_a_version_only_once_it_has_said_so_again() {
        assertThat(ann.api().get(ARCHIVES).json().findValuesAsString("state")).isEmpty();

        ann.api().send("PUT", ARCHIVES, ARCHIVED).is(204);

        assertThat(ann.api().get(ARCHIVES).json().findValuesAsString("state")).containsExactly("archived");
    }

    @Test
    void the_restore_is_audited() {
        Api.Answer log = operator.get("/api/v1/audit?action=restore").is(200);

        assertThat(log.json().findValuesAsString("subject")).containsExactly(ann.trackerId());
        assertThat(log.at("/items/0/detail")).startsWith("the backup of 2");
    }

    private TestRollout start(String name, Map<String, String> strategy) {
        return TestRollout.start(ann, name, 1, strategy);
    }

    private TestRollout rollout(String name) {
        return new TestRollout(ann, name, 1, 2);
    }

    private String stateIn(TestRollout rollout) {
        return rollout.subscriber(web).path("state").asString();
    }

    private String outcomeOf(TestRollout rollout) {
        return ann.api().get(rollout.path() + "/moves").at("/items/0/outcome");
    }

    private static Backups backups(Path data) {
        return new Backups(CommandLine.populateCommand(new TrackerCommand(), "--data=" + data)
                .options(Map.of()));
    }
}
