package dev.fileswarm.agent.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large file changes every hour, on a small disk. Under {@code -Plong} it has 1 GiB, and does so for a month. */
@Tag("slow")
@Tag("history")
class HistoryLimitsTest {
    private static final ArtifactId FILMS = ArtifactId.parse("anna/films");
    private static final boolean IS_LONG = Boolean.getBoolean("fileswarm.test.long");
    private static final long FILE_BYTES = IS_LONG ? 1L << 30 : 17L << 20;
    private static final int HOURS = (IS_LONG ? 30 : 3) * 24;
    private static final long RESERVED_BYTES = FILE_BYTES / 2;

    @TempDir
    Path folder;

    private Instant now = Instant.parse("2027-01-04T00:00:00Z");
    private int state;

    /** The bytes are never read, so each state only has its size and an id. */
    private static ContentId contentOf(int state) {
        return ContentId.parse(Digest.sha256("state " + state) + "-" + FILE_BYTES);
    }

    private static void allocate(Path file) throws Exception {
        assertThat(new ProcessBuilder("fallocate", "-l", Long.toString(FILE_BYTES), file.toString())
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Does what an update does: it makes room, writes the new state, and gives history the former one. */
    private void update(HistoryStore store, Path film) throws Exception {
        Path parent = film.getParent();
        assertThat(store.giveWay(parent, FILE_BYTES, false)).isEmpty();
        allocate(parent.resolve("next"));
        assertThat(DiskRoom.freeBytes(parent)).isGreaterThanOrEqualTo(RESERVED_BYTES);
        Intake intake = new Intake(store, new Intake.Origin(FILMS, state, false, null, film));
        intake.addLeaving(
                new TreeEntry.File("film", false, contentOf(state++), 0, 0),
                KeptFile.Reason.REPLACED,
                film,
                FileIdentity.of(film),
                true);
        assertThat(intake.finish().refused()).isEmpty();
        Files.move(parent.resolve("next"), film, StandardCopyOption.REPLACE_EXISTING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void history_never_fills_the_disk_and_always_has_the_last_state(boolean hasHome) throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        try (SmallDisk _ = SmallDisk.mount(disk, (int) (FILE_BYTES * 6 / 1024))) {
            Path home = Files.createDirectory((hasHome ? disk : folder).resolve("home"));
            HistoryStore store =
                    new HistoryStore(home, HistorySize.DEFAULT, new DiskRoom(RESERVED_BYTES, 0), () -> now, List::of);
            Path film = disk.resolve("film");
            allocate(film);

            for (int hour = 0; hour < HOURS; hour++) {
                update(store, film);
                assertThat(store.fileOf(FILMS, contentOf(state - 1))).exists();
                if (hour < 24) assertThat(store.fileOf(FILMS, contentOf(0))).exists();
                long usedBytes = FILE_BYTES * 6 - DiskRoom.freeBytes(disk);
                assertThat(store.usage().bytes()).isCloseTo(usedBytes - FILE_BYTES, Offset.offset(1L << 20));
                now = now.plus(Duration.ofHours(1));
                store.maintain(_ -> true);
            }

            assertThat(store.records(FILMS).evicted()).isNotEmpty().hasSizeLessThan(24 + 30 + 2);
            for (int week = 0; week < 5; week++) {
                now = now.plus(Duration.ofDays(7));
                store.maintain(_ -> true);
            }
            assertThat(store.usage().bytes()).isZero();
            assertThat(disk.toFile().list()).isSubsetOf("film", "home");
        }
    }

    @Test
    void the_default_budget_is_a_tenth_of_the_disk_and_at_least_two_gib() {
        assertThat(HistorySize.DEFAULT.onDiskOf(1_000_000_000_000L)).isEqualTo(100_000_000_000L);
        assertThat(HistorySize.DEFAULT.onDiskOf(1L << 30)).isEqualTo(2L << 30);
        assertThat(HistorySize.of(5).onDiskOf(1L << 40)).isEqualTo(5);
    }

    @Test
    void a_record_is_the_same_after_it_was_packed() {
        List<KeptFile> files = List.of(
                new KeptFile(
                        "a/b \u00e9/\ud83d\ude00",
                        "x" + contentOf(1),
                        KeptFile.Reason.DELETED,
                        7,
                        true,
                        1,
                        2,
                        0640,
                        ".shelf"),
                new KeptFile("", "f" + contentOf(2), KeptFile.Reason.DISCARDED, 0, false, -3, 4, null, null));

        assertThat(KeptFileList.of(files)).containsExactlyElementsOf(files);
    }
}
