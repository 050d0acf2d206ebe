package dev.fileswarm.tracker.startup.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.backup.BackupFolder;
import dev.fileswarm.tracker.backup.StoreIdentity;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.startup.cli.BackupOptions;
import dev.fileswarm.tracker.startup.data.LastStart;
import dev.fileswarm.tracker.startup.options.BackupPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Backups, restores and refused starts, on stores with a few documents and without Spring. */
@Tag("slow")
@Tag("tracker")
class BackupsTest extends BackupFixture {
    @Test
    void a_restore_brings_back_the_current_documents_and_the_secrets() throws IOException {
        assertThat(backups("new").restore(file)).contains("cluster one", NOW.toString(), "bans");

        assertRestored("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(data("new").readSecret(TrackerFile.OPERATOR_TOKEN)).isEqualTo("token");
    }

    @Test
    void a_truncated_damaged_or_foreign_file_creates_nothing() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        int versionOffset = "fileswarm-backup\n".length();
        for (int length = 0; length < whole.length; length++)
            assertRefused(
                    Arrays.copyOf(whole, length), length < versionOffset ? "not a tracker's backup" : "truncated");
        assertRefused(changed(whole, whole.length / 2), "damaged");
        assertRefused(changed(whole, whole.length - 6), "damaged");
        assertRefused(changed(whole, versionOffset), "backup format 2");
    }

    @Test
    void a_used_store_and_the_folder_of_another_cluster_are_refused() {
        inStore("used", store -> store.getCollection("orders").insertOne(new Document()));
        LastStart.parse("cluster=two").writeTo(data("other"));

        assertThatThrownBy(() -> backups("used").restore(file)).hasMessageContaining("not empty");
        assertThatThrownBy(() -> backups("other").restore(file)).hasMessageContaining("belongs to cluster two");

        for (String name : List.of("used", "other")) {
            assertThat(data(name).file(TrackerFile.OPERATOR_TOKEN)).doesNotExist();
            inStore(
                    name,
                    store -> assertThat(store.getCollection("cluster").find()).isEmpty());
        }
    }

    @Test
    void a_refused_restore_names_the_folder_and_what_helps() {
        inStore(
                "old",
                _ -> assertThatThrownBy(() -> backups("old").restore(file))
                        .hasMessageContaining(data("old").store() + " is in use"));

        inStore("started", store -> store.getCollection("peers").insertOne(new Document()));
        LastStart.parse("cluster=two").writeTo(data("started"));
        assertThatThrownBy(() -> backups("started").restore(file))
                .hasMessageContainingAll("belongs to cluster two", "move that whole folder away");
    }

    @Test
    void a_folder_is_not_taken_for_a_file() {
        assertThatThrownBy(() -> runOnce("--backup=" + folder + "/missing/")).hasMessageContaining("no such folder");
        assertThatThrownBy(() -> runOnce("--restore=" + folder)).hasMessageContaining("is a folder");
        assertThat(folder.resolve("missing")).doesNotExist();
    }

    @Test
    void a_backup_goes_where_a_link_points() throws IOException {
        Path target =
                Files.createFile(Files.createDirectory(folder.resolve("volume")).resolve("backup"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), target);

        runOnce("--backup=" + link);

        assertThat(link).isSymbolicLink();
        backups("new").restore(target);
        assertRestored("new");
    }

    @Test
    void a_pipe_a_broken_link_and_a_missing_folder_get_no_backup() throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(succeeds("mkfifo", pipe.toString())).isTrue();
        Path missing = folder.resolve("unmounted/backup");
        Path link = Files.createSymbolicLink(folder.resolve("link"), missing);

        assertThatThrownBy(() -> runOnce("--backup=" + link)).hasMessageContaining("broken link");
        assertThatThrownBy(() -> runOnce("--backup=" + pipe)).hasMessageContaining("a pipe or a device");
        assertThatThrownBy(() -> runOnce("--backup=" + missing)).hasMessageContaining("no such file or folder");
        assertThat(folder.toFile().list()).hasSize(4);
    }

    @Test
    void a_cluster_that_was_started_by_accident_displaces_no_backup() throws IOException {
        byte[] before = Files.readAllBytes(file);
        inStore(
                "accident",
                store -> store.getCollection("cluster")
                        .insertOne(new Document("_id", "identity").append("trackerId", "two")));

        assertThatThrownBy(() -> backups("accident").take(file, NOW)).hasMessageContaining("a backup of cluster one");
        assertThat(file).hasBinaryContent(before);

        Path newer = backups("accident").take(folder, NOW.plusSeconds(1));
        assertThatThrownBy(() -> open("new", "--backup-dir=" + folder, "--recover=latest"))
                .hasMessageContaining(newer.getFileName() + " or " + file.getFileName());
    }

    @Test
    void a_backup_of_a_database_needs_the_folder_with_the_trackers_keys() throws IOException {
        byte[] before = Files.readAllBytes(file);
        try (EmbeddedStore database = EmbeddedStore.open(folder.resolve("database"), 0)) {
            String uri = "--mongodb=" + database.connectionString();
            backups("moved", uri).restore(file);

            assertThatThrownBy(() -> backups("mistyped", uri).take(file, NOW)).hasMessageContaining("--data");
        }
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void a_damaged_backup_is_replaced() throws IOException {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 30));

        backups("new").restore(backups("old").take(file, NOW));

        assertRestored("new");
    }

    @Test
    void a_failed_backup_replaces_nothing() throws IOException {
        byte[] before = Files.readAllBytes(file);
        Path notes = Files.writeString(folder.resolve("notes"), "mine");

        assertThatThrownBy(() -> backups("mistyped").take(file, NOW)).hasMessageContaining("holds no cluster");
        assertThatThrownBy(() -> backups("old").take(notes, NOW)).hasMessageContaining("is not a backup");

        assertThat(file).hasBinaryContent(before);
        assertThat(notes).hasContent("mine");
        assertThat(folder.toFile().list()).hasSize(3);
    }

    @Test
    void a_restore_that_was_killed_is_not_served_and_can_be_repeated() throws Exception {
        int count = 10_000;
        inStore(
                "old",
                store -> store.getCollection("filler")
                        .insertMany(IntStream.range(0, count)
                                .mapToObj(id -> new Document("_id", "d" + id).append("text", "x".repeat(400)))
                                .toList()));
        backups("old").take(file, NOW);
        Path journal = data("new").store().resolve("store.journal");
        // Reading this pipe blocks, so the restore cannot finish however late the kill comes.
        Path pipe = data("new").file(TrackerFile.OPERATOR_TOKEN);
        assertThat(succeeds("mkfifo", pipe.toString())).isTrue();

        Process restore =
                RunningTracker.process(data("new").path(), "--restore=" + file).start();
        try {
            while (restore.isAlive() && journal.toFile().length() < 2 << 20) Thread.sleep(1);
        } finally {
            restore.destroyForcibly().waitFor();
            Files.delete(pipe);
        }

        assertThatThrownBy(() -> open("new")).hasMessageContaining("has not finished");
        assertThatThrownBy(() -> backups("new").take(file, NOW)).hasMessageContaining("holds no cluster");
        backups("new").restore(file);
        assertRestored("new");
        inStore(
                "new",
                store -> assertThat(store.getCollection("filler").countDocuments())
                        .isEqualTo(count));
    }

    @Test
    void adding_a_database_is_refused_until_the_cluster_has_moved_there() {
        try (EmbeddedStore database = EmbeddedStore.open(folder.resolve("database"), 0)) {
            String uri = "--mongodb=" + database.connectionString();
            assertThatThrownBy(() -> open("old", uri)).hasMessageContainingAll("--backup FILE", "--restore FILE");
            inStore(
                    "old",
                    _ -> assertThatThrownBy(() -> backups("old", uri).restore(file))
                            .hasMessageContaining("in use"));
            data("old").writeSecret(TrackerFile.OPERATOR_TOKEN, "newer");

            backups("old", uri).restore(file);

            open("old", uri);
            assertThat(data("old").readSecret(TrackerFile.OPERATOR_TOKEN)).isEqualTo("newer");
            assertThatThrownBy(() -> open("old")).hasMessageContaining("has served cluster one");
            backups("old", uri).take(file, NOW);
        }
        backups("old").restore(file);
        assertRestored("old");
    }

    @Test
    void an_empty_store_beside_a_backup_needs_a_choice_for_each_loss() {
        String scheduled = "--backup-dir=" + folder;
        assertThatThrownBy(() -> open("new", scheduled))
                .hasMessageContainingAll("--recover", file.getFileName().toString());
        assertThatThrownBy(() -> open("new", scheduled, "--recover=lates")).hasMessageContaining("matches no backup");

        open("new", scheduled, "--recover=latest");
        assertRestored("new");

        assertThatThrownBy(() -> open("next", scheduled, "--recover=latest")).hasMessageContaining("before this loss");
        open("next", scheduled, "--recover=" + file.getFileName());
        assertRestored("next");
        open("last", scheduled, "--recover=afresh");
        inStore("last", store -> assertThat(store.getCollection("peers").find()).isEmpty());
    }

    @Test
    void the_schedule_keeps_the_newest_backups_and_those_of_other_clusters() throws IOException {
        BackupPlan plan = options("old", "--backup-dir=" + folder, "--backup-keep=2")
                .backups()
                .orElseThrow();
        Files.createFile(plan.folder().fileFor("two", NOW));
        Files.createFile(plan.folder().fileFor("one", NOW.plus(Duration.ofDays(30))));

        try (BackupSchedule schedule = new BackupSchedule(backups("old"), plan, "one")) {
            for (int minutes = 0; minutes < 240; minutes += 20)
                schedule.takeIfDue(NOW.plus(Duration.ofMinutes(minutes)));
        }

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder(
                        "old",
                        "20260101T000000Z-two.backup",
                        "20260101T020000Z-one.backup",
                        "20260101T030000Z-one.backup",
                        "20260131T000000Z-one.backup");
    }

    @Test
    void a_backup_from_the_future_is_the_latest_only_if_there_is_no_other() throws IOException {
        BackupFolder backups = new BackupFolder(folder);
        Path future = Files.createFile(backups.fileFor("one", NOW.plus(Duration.ofDays(30))));

        assertThat(backups.latest(NOW.minusSeconds(60))).containsExactly(file);
        Files.delete(file);
        assertThat(backups.latest(NOW)).containsExactly(future);
    }

    private void runOnce(String option) {
        CommandLine.populateCommand(new BackupOptions(), option).runOnce(options("old"));
    }

    private void assertRestored(String name) {
        inStore(name, store -> {
            assertThat(StoreIdentity.read(store).cluster()).contains("one");
            assertThat(store.getCollection("peers").find())
                    .containsExactly(new Document("_id", "anna").append("port", 7L));
            assertThat(store.getCollection("tokens").find())
                    .extracting(token -> token.get("peer"))
                    .containsExactly("anna");
        });
    }

    private void assertRefused(byte[] content, String message) throws IOException {
        Files.write(file, content);
        assertThatThrownBy(() -> backups("new").restore(file)).hasMessageContaining(message);
        assertThat(folder.resolve("new")).doesNotExist();
    }

    private static byte[] changed(byte[] bytes, int offset) {
        byte[] copy = bytes.clone();
        copy[offset]++;
        return copy;
    }
}
