package dev.fileswarm.agent.download.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The budgets of an update that changes one small file. They are counted, never timed. */
@Tag("slow")
@Tag("downloads")
class SmallUpdatesTest extends SubscriberFixture {
    @BeforeEach
    void rollOutTwoVersions() throws Exception {
        for (int number = 0; number < 100; number++)
            Files.writeString(source.resolve("file-" + number), "text " + number);
        subscribe(5, null);
        rollOut("one");
        rollOut("two");
    }

    @Test
    void a_subscriber_syncs_what_a_power_cut_must_not_lose_and_nothing_else() throws Exception {
        List<String> synced = syncsOfUpdate().stream()
                .takeWhile(path -> !path.contains("/metadata/")) // these follow "live"
                .toList();

        assertThat(synced)
                .filteredOn(path -> !path.endsWith("catalogue.mv")) // periodic tasks also write it
                .hasSizeLessThanOrEqualTo(16);
        assertThat(synced)
                .containsSubsequence(
                        "homes/ben/store/catalogue.mv",
                        "into/.fileswarm",
                        "into/versions/STAGING/content/name",
                        "into/versions/STAGING/content",
                        "into/versions",
                        "into/.fileswarm",
                        "into");
    }

    @Test
    void the_verdict_of_a_hook_is_durable_before_live() throws Exception {
        subscribe(5, "true");
        await(State.LIVE, 2);

        assertThat(syncsOfUpdate()).containsSubsequence("into/versions", "into", "into/.fileswarm");
    }

    @Test
    void a_version_stays_live_and_served_if_a_power_cut_loses_all_that_was_not_synced() throws Exception {
        Path state = into.resolve(".fileswarm/state.json");
        Path pending = folder.resolve("pending.json");
        subscribe(5, "cp " + state + " " + pending);
        rollOut("three");
        String duringSwitch = Files.readString(pending);
        subscribe(5, null);
        agents.stop("anna");
        agents.stop("ben");
        Files.writeString(state, duringSwitch);
        Map<Path, byte[]> manifests = new HashMap<>();
        try (Stream<Path> files = Files.walk(agents.home("ben"))) {
            for (Path file : files.filter(path -> path.endsWith("manifest")).toList()) {
                manifests.put(file, Files.readAllBytes(file));
                Files.write(file, new byte[0]);
            }
        }

        agents.agent("ben").goOn();

        await(State.LIVE, 3);
        assertThat(current()).isEqualTo("three");
        assertThat(manifests).hasSize(3);
        Awaitility.await()
                .untilAsserted(() ->
                        manifests.forEach((file, bytes) -> assertThat(file).hasBinaryContent(bytes)));
    }

    @Test
    void an_update_that_prunes_takes_one_announcement_of_each_machine_and_one_report() throws Exception {
        subscribe(2, null);
        // An update that is slow, as on a busy machine, rightly tells its progress.
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            int before = agents.tracker.requests().size();
            rollOut("after " + before);
            Thread.sleep(500); // longer than the pause between two announcements

            assertThat(requestsSince(before))
                    .filteredOn(line -> line.contains("/announcements"))
                    .hasSize(2);
            assertThat(requestsSince(before))
                    .filteredOn(line -> line.contains("/subscriber-reports"))
                    .hasSize(1);
        });
    }

    @Test
    void a_push_makes_few_requests_about_its_artifact() throws Exception {
        int before = agents.tracker.requests().size();

        push("three");

        assertThat(requestsSince(before))
                .filteredOn(request -> request.contains("/anna/app"))
                .hasSizeBetween(1, 6);
    }

    @Test
    void the_event_of_a_release_is_enough_to_go_live() throws Exception {
        agents.tracker.intercept(request ->
                request.getTarget().contains("/assignments") ? FakeTracker.problem(500, "internal", "not now") : null);

        rollOut("three");

        assertThat(current()).isEqualTo("three");
    }

    @Test
    void an_outdated_event_only_causes_a_read() throws Exception {
        Object outdated = tracker.list().getFirst();
        rollOut("three");
        int before = agents.tracker.requests().size();

        agents.tracker.people.emit("assignment", outdated);

        TestAgent.until(
                "a read", () -> requestsSince(before).stream().anyMatch(request -> request.contains("/assignments")));
        assertThat(ben().list().getFirst().progress().state()).isEqualTo(State.LIVE);
        assertThat(current()).isEqualTo("three");
    }

    private List<String> requestsSince(int count) {
        return agents.tracker.requests().stream().skip(count).toList();
    }

    /** Leaves out the periodic flush of resume data, which only a download of more than a second has. */
    private List<String> syncsOfUpdate() throws Exception {
        Path events = folder.resolve("syncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            rollOut("three");
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                // JUnit records events of its own, and other tests run in this process.
                .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .filter(event -> String.valueOf(event.getString("path")).startsWith(folder.toString()))
                .filter(event -> !event.getThread().getJavaName().startsWith("part-flush"))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(event.getString("path")))
                .filter(path -> path.startsWith(into) || path.startsWith(agents.home("ben")))
                .map(path -> folder.relativize(path).toString().replaceFirst("\\.v3\\..*\\.part", "STAGING"))
                .toList();
    }
}
