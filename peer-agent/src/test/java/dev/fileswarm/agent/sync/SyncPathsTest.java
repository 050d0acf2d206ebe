package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each path goes by itself, with real agents and a real disk. The rules themselves are tested in {@code sync.plan}. */
@Tag("slow")
@Tag("sync")
class SyncPathsTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    private Path bens;

    @BeforeEach
    void shareWithBen() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
        bens = folderOf("ben");
    }

    @Test
    void a_path_that_cannot_be_sent_is_named_and_delays_no_other() throws Exception {
        Files.createSymbolicLink(
                Files.createDirectories(docs.resolve(".venv/bin")).resolve("python"), Path.of("/usr/bin/python3"));
        save("anna", ".env", "KEY=1");
        save("anna", "A.txt", "a namesake");
        assertThat(new ProcessBuilder("sh", "-c", "echo x > \"$(printf 'caf\\351')\"; mkfifo pipe")
                        .directory(docs.toFile())
                        .start()
                        .waitFor())
                .isZero();
        keepOpen("results.db");
        save("anna", "sub/b.txt", "goes on");
        save("ben", "a.txt", "comes in");

        awaitFile("ben", "sub/b.txt", "goes on");
        awaitFile("anna", "a.txt", "comes in");
        await().untilAsserted(() -> assertThat(statusOf("anna").problem())
                .contains(
                        "\".env\", which may be secret",
                        ".venv/bin/python",
                        "\"A.txt\" (its name differs",
                        "not UTF-8",
                        "\"pipe\"",
                        "\"results.db\" (a program"));
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "sub/b.txt");

        assertThat(statusOf("anna").advice()).contains("--allow .env");
        anna().push(request().toBuilder().allowed(List.of(".env")).build(), NOBODY);
        awaitFile("ben", ".env", "KEY=1");
        writers.getLast().destroy();
        awaitFile("ben", "results.db", "half");
        save("anna", "notes.part", "complete");
        await().untilAsserted(() -> assertThat(statusOf("anna").advice()).contains("--allow notes.part"));
        anna().push(request().toBuilder().allowed(List.of("notes.part")).build(), NOBODY);
        awaitFile("ben", "notes.part", "complete");
        assertThat(new ProcessBuilder("sh", "-c", "rm caf*")
                        .directory(docs.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void a_member_downloads_other_artifacts_as_usual() throws Exception {
        Path other = Files.createDirectory(folder.resolve("other"));
        Files.writeString(other.resolve("c.txt"), "of another artifact");
        anna().push(PushRequest.of(other, PushTarget.parse("other")).build(), NOBODY);
        await().until(() -> statusOf("anna").activity().equals("up to date"));

        assertThat(download("anna/other").resolve("c.txt")).hasContent("of another artifact");
    }

    @Test
    void a_push_with_patterns_is_refused_and_deletes_nothing() throws Exception {
        assertThat(TreeAgents.failureOf(() -> anna().push(request("a.txt"), NOBODY)))
                .hasMessageContaining("is synced");

        assertThat(awaitEqual(PAIR)).containsKey("a.txt");
    }

    @Test
    void work_that_a_restored_tracker_has_lost_is_merged() throws Exception {
        agents.stop("ben");
        save("anna", "a.txt", "Anna's");
        awaitVersion(3, State.CURRENT);
        agents.stop("anna");
        agents.tracker.artifacts.restore("anna", "docs", 2);
        for (long version = 3; version <= 4; version++) {
            long wanted = version;
            save("ben", "sub/b.txt", "save " + version);
            await().until(() -> statusOf("ben").version() == wanted);
        }

        trees("anna");
        awaitFile("ben", "a.txt", "Anna's");
        assertThat(awaitEqual(PAIR)).isEqualTo(Map.of("a.txt", "Anna's", "sub/b.txt", "save 4"));
    }

    /** Long paths make a few changes large enough for a checkpoint. */
    @Test
    void a_member_that_was_away_for_a_pruned_stretch_goes_on_from_the_checkpoint() throws Exception {
        agents.stop("ben");
        save("ben", "sub/b.txt", "Ben's");
        Path deep = Files.createDirectories(folder.resolve("long" + ("/" + "x".repeat(250)).repeat(13)));
        for (int number = 0; number < 450; number++) Files.createFile(deep.resolve("" + number));
        Files.delete(docs.resolve("ballast"));
        Files.move(folder.resolve("long"), docs.resolve("long"));
        long added = awaitFilesAfter(2, 452);
        Files.move(docs.resolve("long"), docs.resolve("renamed"));
        awaitFilesAfter(added, 452);

        save("anna", "a.txt", "Anna's");
        await().until(() -> statusOf("anna").recent().getFirst().paths().equals(List.of("a.txt")));
        agents.tracker.artifacts.pruneChanges("anna", "docs", 4);

        trees("ben");

        awaitFile("anna", "sub/b.txt", "Ben's");
        assertThat(awaitEqual(PAIR)).hasSize(452).containsEntry("a.txt", "Anna's");
        assertThat(bens.resolve("ballast")).doesNotExist();
    }

    /** Returns the number of the version that has them. */
    private long awaitFilesAfter(long number, long files) {
        return await().until(
                        () -> statusOf("anna").state() == State.CURRENT
                                ? anna().resolve(Reference.parse(DOCS)).version()
                                : null,
                        version -> version != null && version.number() > number && version.files() == files)
                .number();
    }

    @Test
    void files_that_a_backup_has_skipped_are_fetched_again() throws Exception {
        agents.stop("ben");
        Path backup = folder.resolve("backup");
        assertThat(new ProcessBuilder("cp", "-a", bens.toString(), backup.toString())
                        .start()
                        .waitFor())
                .isZero();
        Folders.deleteRecursively(backup.resolve("sub"));
        Folders.deleteRecursively(bens);
        Files.move(backup, bens);

        trees("ben");
        awaitFile("ben", "sub/b.txt", "bee");
        assertThat(awaitEqual(PAIR)).containsOnlyKeys("a.txt", "sub/b.txt");
        assertThat(statusOf("anna").version()).isEqualTo(2);
    }

    @Test
    void a_damaged_table_joins_again_and_loses_no_edit() throws Exception {
        agents.stop("ben");
        try (Stream<Path> files = Files.walk(StoreFile.SYNCS.in(HomeFile.STORE.in(agents.home("ben"))))) {
            Files.write(
                    files.filter(file -> file.endsWith("table.mv")).findFirst().orElseThrow(),
                    TestTree.randomBytes(1, 20_000));
        }
        save("ben", "a.txt", "Ben's");

        trees("ben");
        awaitFile("anna", "a (conflict from ben).txt", "Ben's");
        assertThat(awaitEqual(PAIR)).containsEntry("a.txt", "first").containsEntry("sub/b.txt", "bee");
    }

    @Test
    void a_renamed_folder_keeps_its_mode_its_inodes_and_its_ignored_files() throws Exception {
        save("ben", "sub/.git/HEAD", "main");
        Files.setPosixFilePermissions(bens.resolve("sub"), PosixFilePermissions.fromString("rwx------"));
        long inode = FileIdentity.of(bens.resolve("sub/b.txt")).inode();
        await().until(() -> agents.agent("ben").people().unread().toString().contains("sub/.git"));

        Files.move(docs.resolve("sub"), docs.resolve("hr"));

        awaitFile("ben", "hr/.git/HEAD", "main");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(bens.resolve("hr"))))
                .isEqualTo("rwx------");
        assertThat(FileIdentity.of(bens.resolve("hr/b.txt")).inode()).isEqualTo(inode);
    }

    @Test
    void a_move_that_arrives_as_a_copy_gives_a_file_no_further_readers() throws Exception {
        Files.setPosixFilePermissions(bens.resolve("sub"), PosixFilePermissions.fromString("rwx------"));
        agents.stop("anna");
        Files.writeString(Files.createDirectory(docs.resolve("hr")).resolve("b.txt"), "bee");
        Folders.deleteRecursively(docs.resolve("sub"));
        agents.stop("ben");
        await().until(() -> statusOf("anna").state() == State.CURRENT);

        trees("ben");

        awaitFile("ben", "hr/b.txt", "bee");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(bens.resolve("hr/b.txt"))))
                .isEqualTo("rw-------");
    }

    @Test
    void a_save_is_only_here_until_another_member_has_it() throws Exception {
        agents.stop("ben");
        save("anna", "a.txt", "Anna's");
        await().until(() -> statusOf("anna").summary().endsWith("only here (v3)"));

        trees("ben");

        await().until(() -> statusOf("anna").summary().endsWith("up to date (v3)"));
        assertThat(bens.resolve("a.txt")).hasContent("Anna's");
    }

    @Test
    void a_change_without_an_event_is_found() throws Exception {
        Path otherName = Files.createLink(folder.resolve("link"), docs.resolve("sub/b.txt"));

        Files.writeString(otherName, "through another name");

        awaitFile("ben", "sub/b.txt", "through another name");
    }

    @Test
    void times_travel_but_a_changed_file_is_never_dated_earlier() throws Exception {
        FileTime longAgo = FileTime.from(Instant.parse("2024-07-01T12:00:00Z"));
        FileTime before = Files.getLastModifiedTime(bens.resolve("a.txt"));
        for (String name : List.of("photo.jpg", "a.txt")) {
            Path draft = Files.setLastModifiedTime(Files.writeString(folder.resolve("draft"), "old"), longAgo);
            Files.move(draft, docs.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            awaitFile("ben", name, "old");
        }

        assertThat(Files.getLastModifiedTime(bens.resolve("photo.jpg"))).isEqualTo(longAgo);
        assertThat(Files.getLastModifiedTime(bens.resolve("a.txt"))).isGreaterThan(before);
        assertThat(Files.isSameFile(bens.resolve("a.txt"), bens.resolve("photo.jpg")))
                .isFalse();
    }

    @Test
    void a_folder_that_stays_for_ignored_files_does_not_come_back() throws Exception {
        save("ben", "sub/.git/HEAD", "main");
        Folders.deleteRecursively(docs.resolve("sub"));
        await().until(() -> Files.notExists(bens.resolve("sub/b.txt")));

        save("ben", "a.txt", "later");
        awaitFile("anna", "a.txt", "later");
        await().until(() -> statusOf("ben").state() == State.CURRENT);
        assertThat(docs.resolve("sub")).doesNotExist();
    }

    @Test
    void taking_a_held_deletion_back_fetches_every_file() throws Exception {
        Path photos = Files.createDirectory(folder.resolve("photos"));
        for (int number = 0; number < MANY; number++) Files.writeString(photos.resolve("" + number), "photo " + number);
        Files.move(photos, docs.resolve("photos"));
        await().until(() -> filesOf("ben").size() == MANY + 2 && statusOf("ben").state() == State.CURRENT);
        Files.move(docs.resolve("photos"), photos);
        awaitProblem("it would delete 501 files");

        assertThat(anna().takeBackDeletions(docs.toRealPath().toString(), "")).isEqualTo(MANY);

        assertThat(awaitEqual(PAIR)).hasSize(MANY + 2);
    }
}
