package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake on one machine does not empty the others, and nothing reaches them by accident. */
@Tag("slow")
@Tag("sync")
class SyncGuardsTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    private void shareWithBen() throws Exception {
        share(List.of("ben", "carl"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    private void writeMany() throws IOException {
        for (int i = 0; i < MANY; i++) write("many/" + i, "file " + i);
    }

    private void get(String machine) throws Exception {
        agents.agent(machine)
                .fetch(
                        TreeAgents.request(
                                trees(machine).resolve(Reference.parse(DOCS)).version(), folderOf(machine)),
                        NOBODY);
    }

    private void pushByHand(String machine) throws Exception {
        trees(machine)
                .push(
                        PushRequest.of(folderOf(machine), PushTarget.parse(DOCS))
                                .flag(PushRequest.Flag.ALLOW_EMPTY)
                                .allowed(List.of("deletion", "excluded"))
                                .build(),
                        NOBODY);
    }

    @Test
    void receivers_hold_a_large_deletion_that_no_sync_has_checked_until_they_accept_it() throws Exception {
        writeMany();
        shareWithBen();
        agents.stop("ben");
        get("carl");
        Folders.deleteRecursively(folderOf("carl").resolve("many"));
        pushByHand("carl");

        WatchStatus held = awaitState("anna", State.HELD, "pushed without a sync, because it would delete 501 files");
        assertThat(held.behind()).isEqualTo(3);
        assertThat(docs.resolve("many/0")).exists();

        get("anna");
        save("anna", "a.txt", "Anna's");
        awaitVersion(4, State.CURRENT);
        trees("ben");
        awaitState("ben", State.HELD, "pushed without a sync");
        awaitFile("ben", "a.txt", "Anna's");

        trees("ben")
                .push(
                        PushRequest.of(folderOf("ben"), PushTarget.parse(DOCS))
                                .allowed(List.of("deletion"))
                                .build(),
                        NOBODY);
        assertThat(folderOf("ben").resolve("many")).doesNotExist();
    }

    @Test
    void a_small_deletion_by_hand_arrives_but_an_empty_version_holds_until_a_rollback() throws Exception {
        shareWithBen();
        get("carl");
        Files.delete(folderOf("carl").resolve("ballast"));
        pushByHand("carl");
        await().until(() -> Files.notExists(docs.resolve("ballast")));
        // If Ben skipped this version, he would hold its deletion with the next, even after the rollback.
        await().until(() -> Files.notExists(folderOf("ben").resolve("ballast")));

        Folders.deleteRecursively(folderOf("carl").resolve("sub"));
        Files.delete(folderOf("carl").resolve("a.txt"));
        pushByHand("carl");
        awaitState("anna", State.HELD, "would delete 2 files here");

        rollBack("anna");
        assertThat(awaitEqual(PAIR)).containsOnlyKeys("a.txt", "sub/b.txt");
    }

    @Test
    void repeating_sync_confirms_no_deletion() throws Exception {
        writeMany();
        shareWithBen();
        Files.move(docs.resolve("many"), folder.resolve("trash"));
        awaitProblem("it would delete 501 files");

        anna().sync(joining("anna", false), NOBODY);

        awaitProblem("it would delete 501 files");
        assertThat(statusOf("ben").version()).isEqualTo(2);
    }

    @Test
    void deleting_most_bytes_of_a_small_folder_just_syncs() throws Exception {
        shareWithBen();

        Files.delete(docs.resolve("ballast"));

        await().until(() -> Files.notExists(folderOf("ben").resolve("ballast")));
    }

    @Test
    void a_line_stops_synced_paths_too_and_every_member_keeps_its_files() throws Exception {
        shareWithBen();
        save("ben", ScanOptions.IGNORE_FILE, "sub/\n*.txt\n");
        save("ben", "a.txt", "Ben's password");
        awaitFile("anna", ScanOptions.IGNORE_FILE, "sub/\n*.txt\n");

        save("anna", "sub/new.md", "ignored");
        save("anna", "sub/b.txt", "Anna's password");
        save("anna", "later.md", "synced");

        awaitFile("ben", "later.md", "synced");
        for (String machine : PAIR) await().until(() -> statusOf(machine).state() == State.CURRENT);
        assertThat(filesOf("anna")).containsEntry("a.txt", "first").containsEntry("sub/b.txt", "Anna's password");
        assertThat(filesOf("ben"))
                .containsOnlyKeys(ScanOptions.IGNORE_FILE, "a.txt", "later.md", "sub/b.txt")
                .containsEntry("a.txt", "Ben's password")
                .containsEntry("sub/b.txt", "bee");
    }

    @Test
    void an_ignore_file_that_changes_without_an_event_is_found_and_applies() throws Exception {
        write(ScanOptions.IGNORE_FILE, "*.log\n");
        shareWithBen();
        Path otherName = Files.createLink(folder.resolve("link"), docs.resolve(ScanOptions.IGNORE_FILE));

        Files.writeString(otherName, "*.md\n", StandardOpenOption.APPEND);

        awaitFile("ben", ScanOptions.IGNORE_FILE, "*.log\n*.md\n");
        save("anna", "new.md", "ignored");
        save("anna", "sub/b.txt", "edited");
        awaitFile("ben", "sub/b.txt", "edited");
        await().until(() -> statusOf("ben").state() == State.CURRENT);
        assertThat(filesOf("ben")).containsOnlyKeys(ScanOptions.IGNORE_FILE, "a.txt", "sub/b.txt");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_file_that_an_update_exposes_holds_the_push(boolean isRenamedByConflict) throws Exception {
        shareWithBen();
        save("ben", ScanOptions.IGNORE_FILE, "mine.cfg\n");
        awaitFile("anna", ScanOptions.IGNORE_FILE, "mine.cfg\n");
        awaitEqual(PAIR);
        save("anna", "mine.cfg", "Anna's own");

        agents.stop("ben");
        Files.delete(folderOf("ben").resolve(ScanOptions.IGNORE_FILE));
        if (isRenamedByConflict) save("ben", "mine.cfg", "Ben's");
        pushByHand("ben");

        if (isRenamedByConflict) awaitFile("anna", "mine (conflict, anna).cfg", "Anna's own");
        else awaitProblem("\"mine.cfg\", which the rules have left out");
        assertThat(filesOf("ben")).doesNotContainValue("Anna's own");
    }

    @Test
    void the_files_of_another_private_artifact_hold_the_push() throws Exception {
        Path salaries = Files.createDirectory(folder.resolve("salaries"));
        Files.writeString(salaries.resolve("2027.csv"), "ben,4100");
        anna().push(
                        PushRequest.of(salaries, PushTarget.parse("salaries"))
                                .readers(List.of("anna"))
                                .build(),
                        NOBODY);
        shareWithBen();

        save("anna", "copy.csv", "ben,4100");

        awaitProblem("\"copy.csv\", which another private folder has too");
    }

    @Test
    void deletions_add_up_across_pushes_and_updates_unless_the_files_have_come_back() throws Exception {
        for (String branch : List.of("one", "other")) {
            for (int i = 0; i < 300; i++) write(branch + "/" + i, branch + i);
        }
        shareWithBen();
        Files.move(docs.resolve("one"), folder.resolve("one"));
        await().until(() -> Files.notExists(folderOf("ben").resolve("one")));
        Files.move(folder.resolve("one"), docs.resolve("one"));
        await().until(() -> filesOf("ben").size() == 602);
        Files.move(docs.resolve("other"), folder.resolve("other"));
        await().until(() -> Files.notExists(folderOf("ben").resolve("other")));
        save("ben", "a.txt", "Ben's");
        awaitFile("anna", "a.txt", "Ben's");

        Files.move(docs.resolve("one"), folder.resolve("one"));

        awaitProblem("files on every machine");
        assertThat(filesOf("ben")).hasSizeGreaterThanOrEqualTo(102);
    }
}
