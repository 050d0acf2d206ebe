package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.protocol.name.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An open document delays only itself. */
@Tag("slow")
@Tag("sync")
class SyncOpenFilesTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    @BeforeEach
    void shareWithBen() throws Exception {
        share(List.of("ben", "carl"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    @Test
    void other_files_go_on_in_both_directions_and_the_open_one_follows_when_it_is_closed() throws Exception {
        Process editor = open("anna", "a.txt");
        save("ben", "a.txt", "Ben's");
        awaitState("anna", State.WAITING, "except \"a.txt\", which a program has open");

        save("ben", "c.txt", "from Ben");
        awaitFile("anna", "c.txt", "from Ben");
        save("anna", "d.txt", "from Anna");
        awaitFile("ben", "d.txt", "from Anna");
        assertThat(docs.resolve("a.txt")).hasContent("first");
        assertThat(folderOf("ben").resolve("a.txt")).hasContent("Ben's");

        editor.destroy();
        awaitFile("anna", "a.txt", "Ben's");
        assertThat(awaitEqual(PAIR)).containsOnlyKeys("a.txt", "sub/b.txt", "c.txt", "d.txt");
    }

    @Test
    void the_waiting_bytes_outlast_a_restart_and_are_served_without_their_author() throws Exception {
        Process editor = open("anna", "a.txt");
        save("ben", "a.txt", "Ben's");
        awaitState("anna", State.WAITING, "a program has open");
        agents.stop("ben");
        agents.stop("anna");

        save("anna", "d.txt", "from Anna");
        awaitVersion(4, State.WAITING);
        trees("carl").sync(joining("carl", false), NOBODY);
        assertThat(filesOf("carl")).containsEntry("a.txt", "Ben's").containsEntry("d.txt", "from Anna");
        agents.stop("carl");

        editor.destroy();
        awaitFile("anna", "a.txt", "Ben's");
        awaitVersion(4, State.CURRENT);
    }

    /** LibreOffice saves under the document's name for as long as its window is open, whatever has become of the file. */
    @Test
    void a_document_keeps_its_name_until_its_window_is_closed() throws Exception {
        Path lock = Files.writeString(docs.resolve(".~lock.a.txt#"), "anna");
        save("ben", "a.txt", "Ben's");
        awaitState("anna", State.WAITING, "\"a.txt\", which a program has open");

        save("anna", "a.txt", "Anna's first");
        save("anna", "c.txt", "later");
        awaitFile("ben", "c.txt", "later");
        save("anna", "a.txt", "Anna's second");
        Files.delete(lock);

        awaitFile("ben", "a (conflict from anna).txt", "Anna's second");
        assertThat(awaitEqual(PAIR)).containsEntry("a.txt", "Ben's").hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-wal", "-journal"})
    void the_log_of_a_crashed_database_never_meets_another_version(String suffix) throws Exception {
        String header = "SQLite format 3\0";
        save("anna", "k.db", header + "first");
        awaitFile("ben", "k.db", header + "first");

        save("anna", "k.db" + suffix, "transactions");
        save("anna", "k.db-shm", "index");
        save("anna", "a.txt-journal", "no database's");
        awaitFile("ben", "a.txt-journal", "no database's");
        save("ben", "k.db", header + "Ben's");

        awaitState("anna", State.WAITING, "\"k.db\", which a program has open");
        await().untilAsserted(() -> assertThat(statusOf("anna").warnings())
                .hasSize(2)
                .anyMatch(warning -> warning.text().contains("was not closed); a database follows")));
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "a.txt-journal", "k.db", "sub/b.txt");

        save("anna", "k.db", header + "Anna's");
        for (String companion : List.of(suffix, "-shm")) Files.delete(docs.resolve("k.db" + companion));

        awaitFile("ben", "k (conflict from anna).db", header + "Anna's");
        assertThat(awaitEqual(PAIR)).containsEntry("k.db", header + "Ben's");
    }

    @Test
    void a_save_in_the_open_file_is_a_conflict() throws Exception {
        Process editor = open("anna", "a.txt");
        save("ben", "a.txt", "Ben's");
        awaitState("anna", State.WAITING, "a program has open");

        editor.getOutputStream().write(" and more".getBytes(StandardCharsets.UTF_8));
        editor.getOutputStream().close();

        awaitFile("ben", "a (conflict from anna).txt", "first and more");
        assertThat(awaitEqual(PAIR)).containsEntry("a.txt", "Ben's");
    }

    @Test
    void an_open_file_goes_along_when_a_colleague_renames_its_folder() throws Exception {
        Process editor = open("anna", "sub/b.txt");
        Files.move(folderOf("ben").resolve("sub"), folderOf("ben").resolve("renamed"));
        awaitFile("anna", "renamed/b.txt", "bee");

        editor.getOutputStream().write(" and more".getBytes(StandardCharsets.UTF_8));
        editor.getOutputStream().close();

        awaitFile("ben", "renamed/b.txt", "bee and more");
        assertThat(awaitEqual(PAIR)).containsOnlyKeys("a.txt", "renamed/b.txt");
    }

    @Test
    void an_open_file_becomes_a_folder_when_it_is_closed() throws Exception {
        Process editor = open("anna", "a.txt");
        agents.stop("ben");
        Files.delete(folderOf("ben").resolve("a.txt"));
        save("ben", "a.txt/inner", "Ben's");
        trees("ben");

        assertThat(awaitState("anna", State.WAITING, "a.txt").behind()).isNotNull();
        editor.destroy();
        awaitFile("anna", "a.txt/inner", "Ben's");
    }

    @Test
    void after_the_sync_has_ended_a_get_brings_the_file_without_a_conflict() throws Exception {
        Process editor = open("anna", "a.txt");
        save("ben", "a.txt", "Ben's");
        awaitState("anna", State.WAITING, "a program has open");
        agents.agent("anna").withdraw(List.of(docs.toRealPath().toString()));
        editor.destroy();
        editor.waitFor();

        agents.agent("anna")
                .fetch(TreeAgents.request(anna().resolve(Reference.parse(DOCS)).version(), docs), NOBODY);

        assertThat(filesOf("anna")).isEqualTo(filesOf("ben"));
    }
}
