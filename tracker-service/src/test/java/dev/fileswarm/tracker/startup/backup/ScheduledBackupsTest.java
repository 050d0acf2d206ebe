package dev.fileswarm.tracker.startup.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.startup.InProcessTracker;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tracker with the chart's options loses its volume. */
@Tag("slow")
@Tag("tracker")
class ScheduledBackupsTest {
    @Test
    void a_member_keeps_its_session_when_the_tracker_recovers(@TempDir Path volumes, @TempDir Path backups) {
        String scheduled = "--backup-dir=" + backups;
        String token;
        try (InProcessTracker tracker = InProcessTracker.start(volumes.resolve("lost"))) {
            token = TestPeer.registered(tracker.api(), "anna").token();
        }
        long start = Instant.now().getEpochSecond();
        try (InProcessTracker tracker = InProcessTracker.start(volumes.resolve("lost"), scheduled)) {
            await("there is a backup").until(() -> gauge(tracker, "fileswarm_backup_timestamp_seconds") >= start);
            assertThat(gauge(tracker, "fileswarm_backup_interval_seconds")).isEqualTo(3600);
        }

        try (InProcessTracker tracker = InProcessTracker.start(volumes.resolve("new"), scheduled, "--recover=latest")) {
            tracker.api().as(token).get("/api/v1/messages").is(200);
        }

        assertThatThrownBy(() -> InProcessTracker.start(volumes.resolve("next"), scheduled, "--recover=latest"))
                .hasMessageContaining("before this loss");
    }

    private static double gauge(InProcessTracker tracker, String name) {
        String metrics = tracker.management()
                .get("/actuator/prometheus")
                .is(200)
                .response()
                .body();
        String line = metrics.lines()
                .filter(each -> each.startsWith(name))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }
}
