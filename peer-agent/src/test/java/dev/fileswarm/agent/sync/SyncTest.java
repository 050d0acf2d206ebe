package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.history.ConflictSide;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.File;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes, conflicts, rollbacks and roles. */
@Tag("slow")
@Tag("sync")
class SyncTest extends SyncFixture {
    @Test
    void changes_of_every_writer_reach_the_others_and_an_update_makes_no_version() throws Exception {
        shareWithAll();
        assertThat(anna().resolve(Reference.parse(DOCS)).version().scope().isPrivate())
                .isTrue();

        save("ben", "a.txt", "Ben's");
        awaitFile("carl", "a.txt", "Ben's");
        Files.move(folderOf("carl").resolve("sub"), folderOf("carl").resolve("renamed"));
        awaitFile("anna", "renamed/b.txt", "bee");

        assertThat(awaitEqual(TEAM)).isEqualTo(Map.of("a.txt", "Ben's", "renamed/b.txt", "bee"));
        assertThat(statusOf("anna").version()).isEqualTo(4);
        assertThat(statusOf("ben").recent().stream().map(SyncChange::summary))
                .startsWith("carl moved \"renamed/b.txt\" in v4", "ben changed \"a.txt\" in v3");
    }

    @Test
    void both_sides_of_a_conflict_reach_everyone_and_an_edit_beats_a_deletion() throws Exception {
        shareWithAll();
        agents.stop("ben");
        save("ben", "a.txt", "Ben's");
        save("ben", "sub/b.txt", "Ben's bee");
        save("ben", "notes/one", "Ben's folder");
        Files.delete(docs.resolve("sub/b.txt"));
        save("anna", "notes", "Anna's file");
        save("anna", "a.txt", "Anna's");
        awaitFile("carl", "a.txt", "Anna's");
        awaitEqual(List.of("anna", "carl"));

        trees("ben");
        awaitFile("carl", "a (conflict from ben).txt", "Ben's");

        assertThat(awaitEqual(TEAM))
                .isEqualTo(Map.of(
                        "a.txt", "Anna's",
                        "a (conflict from ben).txt", "Ben's",
                        "sub/b.txt", "Ben's bee",
                        "notes", "Anna's file",
                        "notes (conflict from ben)/one", "Ben's folder"));
        await().untilAsserted(() -> assertThat(statusOf("carl").conflicts())
                .containsExactly("a (conflict from ben).txt", "notes (conflict from ben)"));
    }

    @Test
    void a_closed_laptop_stops_nobody_and_its_change_comes_back_with_it() throws Exception {
        shareWithAll();
        agents.stop("anna");
        agents.stop("ben");
        save("carl", "a.txt", "Carl's");
        await().until(() -> statusOf("carl").version() == 3);
        agents.stop("carl");

        save("anna", "sub/b.txt", "Anna's");
        awaitState("anna", State.WAITING, "\"a.txt\", which no machine that is online has");
        trees("ben");
        awaitFile("ben", "sub/b.txt", "Anna's");
        assertThat(filesOf("ben")).containsEntry("a.txt", "first");

        trees("carl");
        awaitFile("ben", "a.txt", "Carl's");
        assertThat(awaitEqual(TEAM)).isEqualTo(Map.of("a.txt", "Carl's", "sub/b.txt", "Anna's"));
    }

    @Test
    void a_file_of_a_former_writer_is_reverted_after_a_minute_without_a_source() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        agents.stop("anna");
        save("ben", "a.txt", "Ben's");
        await().until(() -> statusOf("ben").version() == 3);
        agents.stop("ben");
        anna().removeWriter(Reference.parse(DOCS), new PeerName("ben"));
        awaitState("anna", State.WAITING, "\"a.txt\", which no machine that is online has");

        passAMinute();

        awaitVersion(4, State.CURRENT);
        assertThat(filesOf("anna")).containsEntry("a.txt", "first");
    }

    @Test
    void a_save_that_no_machine_has_any_more_is_reverted_after_a_minute() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        await().until(() -> !statusOf("anna").hasUnsent());
        agents.stop("ben");
        save("anna", "a.txt", "only here");
        awaitVersion(3, State.CURRENT);
        Path original = cachedCopyOf(docs.resolve("a.txt"));
        keepOpen("a.txt");
        awaitState("anna", State.WAITING, "\"a.txt\"");
        Files.delete(original);
        assertThat(statusOf("anna").version()).isEqualTo(3);

        await().pollInterval(Duration.ofSeconds(1)).until(() -> {
            passAMinute(); // it counts from the moment at which the sync notices the loss
            return statusOf("anna").version() == 4;
        });

        awaitVersion(4, State.WAITING);
        trees("ben");
        await().until(() -> statusOf("ben").version() == 4 && statusOf("ben").state() == State.CURRENT);
        assertThat(filesOf("ben")).containsEntry("a.txt", "first");
    }

    private void passAMinute() {
        clock.advance(Duration.ofNanos(new SyncTiming(FAST.quiet()).minuteNanos()));
    }

    private Path cachedCopyOf(Path file) throws Exception {
        String name = new StreamHasher().hash(file).toString();
        try (Stream<Path> files = Files.walk(StoreFile.ORIGINALS.in(HomeFile.STORE.in(agents.home("anna"))))) {
            return files.filter(cached -> cached.endsWith(name)).findFirst().orElseThrow();
        }
    }

    @Test
    void a_rollback_takes_everyone_back_even_after_the_next_version() throws Exception {
        shareWithAll();
        save("carl", "a.txt", "a mistake");
        awaitFile("anna", "a.txt", "a mistake");
        awaitEqual(TEAM);
        agents.stop("carl");

        rollBack("anna");
        awaitFile("ben", "a.txt", "first");
        save("ben", "c.txt", "later");
        awaitFile("anna", "c.txt", "later");
        trees("carl");

        awaitFile("carl", "c.txt", "later");
        assertThat(awaitEqual(TEAM)).isEqualTo(Map.of("a.txt", "first", "sub/b.txt", "bee", "c.txt", "later"));
    }

    @Test
    void a_large_deletion_holds_until_its_author_confirms_it_but_a_move_does_not() throws Exception {
        for (int i = 0; i < MANY; i++) write("many/" + i, "file " + i);
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        Files.move(docs.resolve("many"), docs.resolve("moved"));
        awaitFile("ben", "moved/0", "file 0");
        awaitEqual(List.of("anna", "ben"));

        Files.move(docs.resolve("moved"), folder.resolve("trash"));
        awaitProblem("it would delete 501 files on every machine");
        save("ben", "a.txt", "Ben's");
        awaitFile("anna", "a.txt", "Ben's");
        assertThat(folderOf("ben").resolve("moved/0")).exists();

        assertThat(TreeAgents.failureOf(() -> anna().push(request(), NOBODY))).hasMessageContaining("501 files");
        anna().push(request().toBuilder().allowed(List.of("deletion")).build(), NOBODY);
        await().until(() -> Files.notExists(folderOf("ben").resolve("moved")));
        assertThat(statusOf("anna").sync()).isEqualTo(SyncRole.WRITER);
    }

    @Test
    void a_reader_receives_and_keeps_its_edits_and_conflict_copies_to_itself() throws Exception {
        share(List.of(), List.of("ben"));
        assertThat(trees("ben").sync(joining("ben", false), NOBODY).sync()).isEqualTo(SyncRole.READER);
        save("ben", "a.txt", "Ben's");
        save("ben", "mine.txt", "Ben's");

        save("anna", "a.txt", "Anna's");

        awaitFile("ben", "a (conflict, ben).txt", "Ben's");
        awaitVersion(3, State.CURRENT);
        assertThat(filesOf("anna")).containsOnlyKeys("a.txt", "sub/b.txt");
        await().until(() -> statusOf("ben").activity().equals("up to date, with edits that stay here"));
    }

    @Test
    void a_folder_with_files_is_merged_only_on_request() throws Exception {
        share(List.of("ben"), List.of());
        save("ben", "a.txt", "Ben's");
        save("ben", "mine.txt", "mine");

        assertThat(trees("ben").previewSync(joining("ben", false), NOBODY))
                .extracting(SyncPreview::isMerge, SyncPreview::fetched, SyncPreview::published, SyncPreview::setAside)
                .containsExactly(true, 3L, 2L, 1L);
        assertThat(failureOf(() -> trees("ben").sync(joining("ben", false), NOBODY)))
                .hasMessageContaining("has files already");
        trees("ben").sync(joining("ben", true), NOBODY);

        awaitFile("anna", "mine.txt", "mine");
        assertThat(awaitEqual(List.of("anna", "ben")))
                .containsEntry("a.txt", "first")
                .containsEntry("a (conflict from ben).txt", "Ben's");
    }

    @Test
    void a_sync_is_stored_apart_from_watches_and_refuses_to_overlap_one() throws Exception {
        watch(5);
        share(List.of(), List.of());
        Path store = HomeFile.STORE.in(agents.home("anna"));
        assertThat(StoreFile.WATCHES.in(store)).isEmptyDirectory();
        assertThat(StoreFile.SYNCS.in(store)).isNotEmptyDirectory();

        SyncRequest inner =
                new SyncRequest(docs.resolve("sub").toString(), PushTarget.parse("sub"), List.of(), List.of(), false);
        assertThat(failureOf(() -> anna().sync(inner, NOBODY)))
                .hasMessageContaining("is already synced with anna/docs");
        assertThat(failureOf(() -> watch(5))).hasMessageContaining("is synced with");
    }

    @Test
    void a_removed_writer_becomes_a_reader() throws Exception {
        share(List.of("ben"), List.of("ben"));
        trees("ben").sync(joining("ben", false), NOBODY);

        anna().removeWriter(Reference.parse(DOCS), new PeerName("ben"));
        save("ben", "mine.txt", "Ben's");
        await().until(() -> statusOf("ben").sync() == SyncRole.READER);
        save("anna", "a.txt", "Anna's");

        awaitFile("ben", "a.txt", "Anna's");
        assertThat(docs.resolve("mine.txt")).doesNotExist();
    }

    @Test
    void a_large_file_that_is_emptied_comes_back_from_the_colleagues_history() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        long sizeBytes = 270 << 20;
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("film").toFile(), "rw")) {
            sparse.write(7);
            sparse.setLength(sizeBytes);
        }
        Files.move(folder.resolve("film"), docs.resolve("film"));
        File bens = folderOf("ben").resolve("film").toFile();
        await().atMost(Duration.ofMinutes(3)).until(() -> bens.length() == sizeBytes);
        Files.write(docs.resolve("film"), new byte[0]);
        await().until(() -> bens.length() == 0
                && statusOf("ben").state() == State.CURRENT
                && statusOf("ben").version() == 4);

        HistoryService history = agents.agent("ben").history();
        PathRevision film = history.revisions(Reference.parse(DOCS), "film").stream()
                .filter(revision -> revision.restorable() && revision.size() == sizeBytes)
                .findFirst()
                .orElseThrow();
        FetchRequest request = FetchRequest.whole(ContentId.parse(film.content()), folderOf("ben"), "film");
        history.restore(request.with(request.destination().forced(), request.options()), NOBODY);

        await().atMost(Duration.ofMinutes(3))
                .until(() -> docs.resolve("film").toFile().length() == sizeBytes);
        assertThat(Files.mismatch(docs.resolve("film"), bens.toPath())).isEqualTo(-1);
    }

    @Test
    void an_update_that_needs_the_room_of_recent_files_waits_until_there_is_room() throws Exception {
        share(List.of("ben"), List.of());
        Path bens = Files.createDirectories(folderOf("ben"));
        try (SmallDisk _ = SmallDisk.mount(bens, 60 << 10)) {
            trees("ben").sync(joining("ben", false), NOBODY);
            Path other = bens.resolve(".other.00000000.part"); // takes room, and is not synced
            Files.write(other, new byte[16 << 20]);
            for (int seed = 1; seed <= 3; seed++) {
                Path film = Files.write(folder.resolve("film"), TestTree.randomBytes(seed, 17 << 20));
                Files.move(film, docs.resolve("film"), StandardCopyOption.ATOMIC_MOVE);
                long version = seed + 2L;
                if (seed < 3)
                    await().until(() -> statusOf("ben").version() == version
                            && statusOf("ben").state() == State.CURRENT);
            }

            awaitState("ben", State.WAITING, "\"film\", for which the disk has no room");
            save("anna", "a.txt", "goes on");
            awaitFile("ben", "a.txt", "goes on");

            Files.delete(other);
            await().until(() -> statusOf("ben").state() == State.CURRENT);
            assertThat(Files.mismatch(bens.resolve("film"), docs.resolve("film")))
                    .isEqualTo(-1);
            agents.stop("ben");
        }
    }

    @Test
    void a_change_of_case_alone_travels_to_and_from_a_disk_that_ignores_case() throws Exception {
        share(List.of("ben"), List.of());
        try (FuseVolume exfat = FuseVolume.exfat(Files.createDirectory(folder.resolve("stick")), 16)) {
            Path bens = Files.createSymbolicLink(
                            folderOf("ben"), Files.createDirectory(exfat.root().resolve("docs")))
                    .toRealPath();
            trees("ben").sync(joining("ben", false), NOBODY);
            try {
                Files.move(docs.resolve("a.txt"), docs.resolve("A.txt"));
                Files.move(docs.resolve("sub"), docs.resolve("Sub"));
                await().untilAsserted(() -> assertThat(bens.toFile().list()).contains("A.txt", "Sub"));
                // A rename before Ben's agent has recorded these would be a conflict, of which both sides are kept.
                await().until(() -> statusOf("ben").state() == State.CURRENT);

                for (String name : List.of("A.TXT", "SUB")) {
                    Files.move(bens.resolve(name), bens.resolve("renaming"));
                    Files.move(bens.resolve("renaming"), bens.resolve(name));
                }

                await().ignoreExceptions()
                        .untilAsserted(() ->
                                assertThat(filesOf("anna")).isEqualTo(Map.of("A.TXT", "first", "SUB/b.txt", "bee")));
                await().until(() -> statusOf("ben").state() == State.CURRENT);
            } finally {
                agents.stop("ben");
            }
        }
    }

    @Test
    void a_rollback_moves_a_large_file_to_history() throws Exception {
        share(List.of(), List.of());
        long sizeBytes = (256 << 20) + 1;
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("film").toFile(), "rw")) {
            sparse.setLength(sizeBytes);
        }
        Files.move(folder.resolve("film"), docs.resolve("film.mp4"));
        awaitVersion(3, State.CURRENT);
        rollBack("anna");
        awaitVersion(4, State.CURRENT);
        assertThat(docs.toFile().list()).noneMatch(name -> name.startsWith("film"));
        assertThat(agents.agent("anna").history().revisions(Reference.parse(DOCS), "film.mp4"))
                .anyMatch(revision -> revision.restorable() && revision.size() == sizeBytes);
    }

    @Test
    void after_rm_the_members_keep_their_files_and_stop() throws Exception {
        shareWithAll();

        anna().remove(Reference.parse(DOCS), false);
        save("ben", "a.txt", "Ben's");

        await().until(
                        () -> statusOf("ben"),
                        status ->
                                status.state() == State.HELD && status.problem().contains("has been removed"));
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "sub/b.txt");
    }

    @Test
    void a_rollback_holds_although_the_next_writer_has_never_had_the_undone_version() throws Exception {
        shareWithAll();
        agents.stop("ben");
        save("carl", "a.txt", "a mistake");
        awaitFile("anna", "a.txt", "a mistake");
        awaitEqual(List.of("anna", "carl"));
        agents.stop("carl");
        rollBack("anna");
        awaitFile("anna", "a.txt", "first");

        save("ben", "c.txt", "later");
        trees("ben");
        awaitFile("anna", "c.txt", "later");
        trees("carl");

        awaitFile("carl", "c.txt", "later");
        assertThat(awaitEqual(TEAM)).containsEntry("a.txt", "first");
    }

    @Test
    void an_empty_folder_can_be_shared_and_filled_by_another_machine() throws Exception {
        Folders.deleteRecursively(docs);
        shareWithAll();

        save("ben", "a.txt", "Ben's");

        awaitFile("anna", "a.txt", "Ben's");
    }

    @ParameterizedTest
    @CsvSource({"ORIGINAL, a.txt=Anna's", "COPY, a.txt=Ben's", "BOTH, a (ben).txt=Ben's a.txt=Anna's"})
    void a_settled_conflict_reaches_everyone_and_history_has_the_other_side(ConflictSide kept, String files)
            throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        agents.stop("ben");
        save("ben", "a.txt", "Ben's");
        save("anna", "a.txt", "Anna's");
        awaitVersion(3, State.CURRENT);
        trees("ben");
        await().until(() -> !status().conflicts().isEmpty());

        HistoryService history = agents.agent("anna").history();
        history.settleConflict(anna().folders().getFirst(), "a (conflict from ben).txt", kept);

        await().until(() ->
                statusOf("ben").version() >= 5 && statusOf("ben").conflicts().isEmpty());
        Map<String, String> all = awaitEqual(List.of("anna", "ben"));
        all.remove("sub/b.txt");
        assertThat(all.entrySet().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .isEqualTo(files);
        if (kept == ConflictSide.COPY)
            assertThat(history.revisions(Reference.parse(DOCS), "a.txt"))
                    .anyMatch(revision -> revision.size() == "Anna's".length() && revision.restorable());
    }
}
