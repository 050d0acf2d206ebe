package dev.fileswarm.tracker.startup.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.tracker.backup.BackupFolder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scheduled backups on a volume of three pages. Each file takes one. */
@Tag("slow")
@Tag("tracker")
class FullBackupVolumeTest extends BackupFixture {
    private BackupFolder volume;

    @BeforeEach
    void mount() throws Exception {
        volume = new BackupFolder(Files.createDirectory(folder.resolve("volume")));
        assumeTrue(
                succeeds(
                        "mount",
                        "-t",
                        "tmpfs",
                        "-o",
                        "nr_blocks=3",
                        "tmpfs",
                        volume.path().toString()),
                "skipped: mounting a small tmpfs needs root on Linux");
    }

    @AfterEach
    void unmount() throws Exception {
        succeeds("umount", volume.path().toString());
    }

    @Test
    void the_oldest_backups_and_the_remains_of_killed_ones_make_room() throws IOException {
        Files.writeString(volume.path().resolve(".1.partial-backup"), "killed");

        runSchedule("old", 0, 5);

        assertHolds(backupOf(3), backupOf(4), backupOf(5));
    }

    @Test
    void the_newest_intact_backup_and_those_of_other_clusters_stay() throws IOException {
        Path other = Files.writeString(volume.fileFor("two", NOW.minusSeconds(1)), "other");
        runSchedule("old", 0, 1);
        Files.writeString(backupOf(1), "damaged");
        byte[] tooLarge = new byte[256 << 10];
        new Random(1).nextBytes(tooLarge);
        inStore("old", store -> store.getCollection("filler").insertOne(new Document("bytes", tooLarge)));

        runSchedule("old", 2, 3);

        assertHolds(other, backupOf(0));
    }

    @Test
    void another_failure_deletes_nothing() throws IOException {
        runSchedule("old", 0, 1);

        runSchedule("empty", 2, 3);

        assertHolds(backupOf(0), backupOf(1));
    }

    @Test
    void a_tracker_recovers_although_the_volume_is_full() {
        String[] options = {"--backup-dir=" + volume.path(), "--recover=latest"};
        runSchedule("old", 0, 2);

        open("new", options);
        runSchedule("new", 2, 2, "--recover=latest");

        assertThatThrownBy(() -> open("next", options)).hasMessageContaining("before this loss");
    }

    @Test
    void a_metric_shows_when_the_volume_was_full() {
        runSchedule("old", 0, 2);
        Instant now = NOW.plus(Duration.ofHours(3));
        MeterRegistry metrics = new SimpleMeterRegistry();

        try (BackupSchedule schedule = schedule("old")) {
            schedule.start(Clock.fixed(now, ZoneOffset.UTC), metrics);
            await("there is a new backup").until(() -> Files.exists(backupOf(3)));
            assertThat(metrics.get("fileswarm.backup.full.timestamp").gauge().value())
                    .isEqualTo((double) now.getEpochSecond());
        }
    }

    private BackupSchedule schedule(String name, String... arguments) {
        String[] all = Stream.concat(Stream.of("--backup-dir=" + volume.path()), Stream.of(arguments))
                .toArray(String[]::new);
        return new BackupSchedule(backups(name), options(name, all).backups().orElseThrow(), "one");
    }

    private void runSchedule(String name, int firstHour, int lastHour, String... arguments) {
        try (BackupSchedule schedule = schedule(name, arguments)) {
            for (int hour = firstHour; hour <= lastHour; hour++) schedule.takeIfDue(NOW.plus(Duration.ofHours(hour)));
        }
    }

    private Path backupOf(int hour) {
        return volume.fileFor("one", NOW.plus(Duration.ofHours(hour)));
    }

    private void assertHolds(Path... expected) throws IOException {
        try (Stream<Path> files = Files.list(volume.path())) {
            assertThat(files).containsExactlyInAnyOrder(expected);
        }
    }
}
