package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for leaving files out, as they reach real agents. */
@Tag("slow")
@Tag("sync")
class SyncIgnoreFilesTest extends SyncFixture {
    private int sentinels;

    private void shareWithBen(Boolean usesGitignore) throws Exception {
        trees("ben");
        trees("anna")
                .sync(
                        new SyncRequest(docs.toString(), PushTarget.parse("docs"), List.of("ben"), List.of(), false)
                                .usingGitignore(usesGitignore),
                        NOBODY);
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(List.of("anna", "ben"));
    }

    private void moveProjectIn(String machine, String name) throws IOException {
        Path project = folder.resolve("project");
        Files.writeString(
                Files.createDirectories(project.resolve("node_modules")).resolve("x.js"), "module");
        Files.writeString(project.resolve(".gitignore"), "Icon[\r]\nnode_modules/\n");
        Files.writeString(project.resolve("main.js"), "main");
        Files.move(project, folderOf(machine).resolve(name));
    }

    /** Returns once the other member has all that this one has sent so far. */
    private void flush(String machine, String other) throws IOException {
        String name = "sentinel" + sentinels++;
        save(machine, name, name);
        awaitFile(other, name, name);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_first_answer_holds_for_a_later_project_of_another_member(boolean usesGitignore) throws Exception {
        shareWithBen(usesGitignore);

        moveProjectIn("ben", "app");

        awaitFile("anna", "app/main.js", "main");
        flush("ben", "anna");
        await().until(() -> statusOf("ben").state() == State.CURRENT);
        if (usesGitignore) assertThat(docs.resolve("app/node_modules")).doesNotExist();
        else awaitFile("anna", "app/node_modules/x.js", "module");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void without_an_answer_the_listed_files_wait_for_one(boolean usesGitignore) throws Exception {
        shareWithBen(null);
        moveProjectIn("ben", "app");

        WatchStatus asking = awaitState("ben", State.HELD, "\"app/node_modules\", which a .gitignore lists");
        assertThat(asking.advice()).contains("--gitignore", "--no-gitignore");
        flush("ben", "anna");
        assertThat(docs.resolve("app/node_modules")).doesNotExist();

        trees("ben").sync(joining("ben", false).usingGitignore(usesGitignore), NOBODY);
        await().until(() -> statusOf("ben").state() == State.CURRENT);
        flush("ben", "anna");
        if (usesGitignore) assertThat(docs.resolve("app/node_modules")).doesNotExist();
        else awaitFile("anna", "app/node_modules/x.js", "module");
    }

    @Test
    void a_new_line_of_a_gitignore_stops_a_synced_file() throws Exception {
        shareWithBen(true);
        save("anna", "sub/.gitignore", "b.txt\n");
        save("anna", "sub/b.txt", "password");

        awaitFile("ben", "sub/.gitignore", "b.txt\n");
        flush("anna", "ben");
        assertThat(filesOf("ben")).containsEntry("sub/b.txt", "bee");
        assertThat(statusOf("ben").recent()).isNotEmpty().allMatch(change -> change.removed() == 0);

        save("anna", "sub/.gitignore", "\n");
        for (String machine : List.of("anna", "ben"))
            awaitState(machine, State.HELD, "\"sub/b.txt\", which the rules have left out");
        assertThat(filesOf("ben")).containsEntry("sub/b.txt", "bee");
    }

    @Test
    void an_ignore_file_that_cannot_be_used_stops_its_folder_and_no_other() throws Exception {
        shareWithBen(null);
        save("anna", "sub/" + ScanOptions.IGNORE_FILE, "data\\raw\n");
        save("anna", "sub/b.txt", "edited");

        assertThat(awaitState("anna", State.HELD, "\"sub/b.txt\"").problem())
                .contains("cannot use", "sub/" + ScanOptions.IGNORE_FILE, "write / between folders");
        flush("anna", "ben");
        assertThat(filesOf("ben"))
                .containsEntry("sub/b.txt", "bee")
                .doesNotContainKey("sub/" + ScanOptions.IGNORE_FILE);

        save("anna", "sub/" + ScanOptions.IGNORE_FILE, "data/raw\n");
        awaitFile("ben", "sub/b.txt", "edited");
    }

    @Test
    void the_log_of_a_crashed_database_stays_here_when_the_database_is_deleted() throws Exception {
        shareWithBen(null);
        save("anna", "k.db", "SQLite format 3\0");
        Files.move(
                Files.write(folder.resolve("draft"), HexFormat.of().parseHex("377f0682002de218")),
                docs.resolve("k.db-wal"));
        awaitState("anna", State.WAITING, "was not closed");

        Files.delete(docs.resolve("k.db"));

        await().until(() -> statusOf("anna").state() == State.CURRENT);
        flush("anna", "ben");
        assertThat(folderOf("ben").resolve("k.db-wal")).doesNotExist();
    }
}
