package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.history.DeletedFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watch holds for what its owner would want to know, and for nothing else. */
@Tag("slow")
@Tag("watches")
class WatchHoldsTest extends WatchFixture {
    private void start(PushRequest request) throws Exception {
        anna().push(request.toBuilder().watchKeep(5).build(), NOBODY);
        awaitVersion(1, State.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void renaming_the_parent_of_an_excluded_folder_holds_it(boolean existsAtFirst) throws Exception {
        write(existsAtFirst ? "hr/salaries/2026" : "hr/handbook", "text");
        start(request("hr/salaries"));
        agents.stop("anna");
        write("hr/salaries/2026", "figures");
        Files.move(docs.resolve("hr"), docs.resolve("people"));

        assertThat(awaitVersion(1, State.HELD).problem()).contains("people/salaries/2026");
        write(".fileswarmignore", "people/salaries");
        awaitVersion(2, State.CURRENT);
        assertThat(download(DOCS).resolve("people/salaries")).doesNotExist();
    }

    @Test
    void a_removed_ignore_file_holds_it_until_it_is_back() throws Exception {
        write("sub/.fileswarmignore", "*.csv");
        watch(5);
        write("sub/patients.csv", "names");
        Files.delete(docs.resolve("sub/.fileswarmignore"));

        assertThat(awaitVersion(1, State.HELD).problem()).contains("sub/patients.csv", "sub/.fileswarmignore");
        write("sub/.fileswarmignore", "*.csv");
        awaitVersion(1, State.CURRENT);
    }

    @Test
    void folders_that_are_nested_too_deeply_hold_it_until_they_are_gone() throws Exception {
        watch(5);
        Files.createDirectories(folder.resolve("d/".repeat(400)));
        Files.move(folder.resolve("d"), docs.resolve("d"));
        assertThat(awaitVersion(1, State.HELD).problem()).contains("256 levels");

        Files.move(docs.resolve("d"), folder.resolve("d"));
        awaitVersion(1, State.CURRENT);
    }

    @Test
    void an_ignored_draft_may_get_its_final_name() throws Exception {
        write(".fileswarmignore", "/sub/*.tmp");
        write("sub/x.tmp", "saved");
        watch(5);
        Files.move(docs.resolve("sub/x.tmp"), docs.resolve("sub/x"));

        awaitVersion(2, State.CURRENT);
        assertThat(download(DOCS).resolve("sub/x")).hasContent("saved");
    }

    @Test
    void a_slow_deletion_is_compared_with_the_recent_peak() throws Exception {
        for (int number = 0; number < 6; number++) write("file" + number, "text " + number);
        watch(5);
        for (int number = 0; number < 4; number++) {
            Files.delete(docs.resolve("file" + number));
            awaitVersion(number + 2, State.CURRENT);
        }
        agents.stop("anna");
        Files.delete(docs.resolve("file4"));

        assertThat(awaitVersion(5, State.HELD).problem()).contains("anna/docs:v1 has 9");
        anna().push(request(), NOBODY);
        Files.delete(docs.resolve("file5"));
        awaitVersion(7, State.CURRENT);
    }

    @Test
    void a_version_is_served_although_a_file_went_before_it_was_cached() throws Exception {
        watch(5);
        agents.tracker.intercept(request -> {
            if (request.getMethod().equals("POST") && request.getTarget().endsWith("/versions"))
                assertDoesNotThrow(() -> Files.deleteIfExists(docs.resolve("sub/b.txt")));
            return null;
        });
        write("a.txt", "second");
        awaitVersion(3, State.CURRENT);

        assertThat(download(DOCS + ":v2").resolve("sub/b.txt")).hasContent("bee");
    }

    @Test
    void a_link_that_leads_elsewhere_holds_it_until_a_push_moves_the_watch() throws Exception {
        Path latest = Files.createSymbolicLink(folder.resolve("latest"), docs);
        PushRequest.Builder viaLink = PushRequest.of(latest, PushTarget.parse("docs"));
        start(viaLink.options(request("*.key").options()).build());
        docs = folder.resolve("second");
        write("a.txt", "second");
        write("a.key", "excluded");
        // In one step, since a missing link holds the watch with other advice.
        Files.move(Files.createSymbolicLink(folder.resolve("next"), docs), latest, StandardCopyOption.ATOMIC_MOVE);

        assertThat(awaitVersion(1, State.HELD).advice()).contains("push " + latest);
        anna().push(
                        viaLink.options(PushOptions.DEFAULT)
                                .allowed(List.of("deletion"))
                                .build(),
                        NOBODY);
        write("a.txt", "edited");
        awaitVersion(3, State.CURRENT);
        assertThat(download(DOCS).toFile().list()).containsExactly("a.txt");
    }

    @Test
    void a_full_disk_holds_it_with_the_advice_for_a_full_disk() throws Exception {
        watch(5);
        Path records = agents.home("anna").resolve("store/watches");
        try (SmallDisk _ = SmallDisk.mount(records, 256)) {
            SmallDisk.fill(records.resolve("ballast"));
            write("a.txt", "second");

            assertThat(awaitVersion(2, State.HELD).advice()).contains("free some space");
        }
    }

    @Test
    @Needs(Ability.MOUNT_TABLE)
    void unmounting_a_folder_of_the_same_disk_holds_it() throws Exception {
        Path mount = Files.createDirectory(docs.resolve("my data"));
        try (SmallDisk _ = SmallDisk.bind(Files.createDirectory(folder.resolve("data")), mount)) {
            Files.writeString(mount.resolve("c.txt"), "mounted");
            watch(5);
        }

        assertThat(awaitVersion(1, State.HELD).problem()).isEqualTo("nothing is mounted at " + mount);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Needs(Ability.MAPPED_FILES)
    void a_file_is_unfinished_while_it_is_mapped_for_writing(boolean isPushedByHand) throws Exception {
        watch(5);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mapping;
            try (FileChannel file =
                    FileChannel.open(docs.resolve("a.txt"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                mapping = file.map(FileChannel.MapMode.READ_WRITE, 0, 5, arena);
            }
            mapping.asSlice(0, 2).fill((byte) 'x');
            write("sub/b.txt", "edited");
            assertThat(awaitVersion(2, State.WAITING).problem()).contains("a.txt");
            if (isPushedByHand) anna().push(request(), NOBODY);
            mapping.fill((byte) 'y');
        }

        await().until(() -> status().state() == State.CURRENT);
        assertThat(download(DOCS).resolve("a.txt")).hasContent("yyyyy");
    }

    @Test
    void a_deleted_file_outlives_the_versions_that_the_watch_prunes() throws Exception {
        watch(2);
        Folders.deleteRecursively(Files.move(docs.resolve("sub"), folder.resolve("trash")));
        for (int number = 2; number <= 8; number++) {
            awaitVersion(number, State.CURRENT);
            write("a.txt", "save " + number);
        }
        await().until(() -> !served().contains(1L));
        HistoryService history = agents.agent("anna").history();
        FolderStatus copy = anna().foldersAt(docs.toString()).getFirst();

        assertThat(history.deletedFiles(copy)).extracting(DeletedFile::path).containsExactly("sub/b.txt");
        history.restoreDeleted(copy, List.of("sub/b.txt"), false, NOBODY);
        assertThat(docs.resolve("sub/b.txt")).hasContent("bee");
    }

    @Test
    void a_likely_secret_that_is_published_may_move_but_not_multiply() throws Exception {
        write("sub/.env", TOKEN);
        watch(5, "sub/.env");
        Files.move(docs.resolve("sub"), docs.resolve("moved"));
        awaitVersion(2, State.CURRENT);

        write(".env", TOKEN);
        awaitProblem("likely secrets: .env");
    }
}
