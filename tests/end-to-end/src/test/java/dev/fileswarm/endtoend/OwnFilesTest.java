package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Shares a folder that has a running tracker's data and a used home. A file that their layouts do not name fails these tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Needs(Needs.Ability.PROCESS_DETAILS)
@Tag("slow")
@Tag("offers")
class OwnFilesTest {
    /** Under systemd, the tracker writes its join link to a file. */
    private static final String AS_SERVICE =
            "exec 2>&1; export JOURNAL_STREAM=$(stat -L -c %d:%i /proc/$$/fd/1); exec \"$@\"";

    private final List<Running> started = new ArrayList<>();
    private Path folder;
    private Path shared;
    private Fileswarm operator;
    private Fileswarm anna;

    @BeforeAll
    void useATrackerAndAHome(@TempDir Path temporary) throws IOException {
        folder = temporary;
        shared = Files.createDirectory(folder.resolve("shared"));
        operator = Fileswarm.inProcess(shared.resolve("host"));
        operator.asProcess()
                .through("bash", "-c", AS_SERVICE, "bash")
                .onStart(started::add)
                .start("tracker", "--port=0", "--management-port=0", "--trusted-proxies=127.0.0.1")
                .await("tracker listening on");
        anna = Fileswarm.inProcess(shared.resolve("anna")).onStart(started::add);
        anna.run("join", invite(), "--name", "anna").expect(0);
        anna.start("peer", "anna", "--bind", "127.0.0.1").await("is online at ");
        anna.onTerminal()
                .run("push", Files.writeString(folder.resolve("site"), "page").toString())
                .expect(0);
        anna.run("subscribe", "anna/site", "--into", folder.resolve("srv").toString())
                .expect(0);
        anna.run("list").expect(0);
        assertThat(shared.resolve("host/tracker/join-link")).exists();
        Files.writeString(shared.resolve("anna/notes.txt"), "the user's file in a home");
    }

    @AfterAll
    void stop() {
        started.reversed().forEach(Running::close);
    }

    @Test
    void push_publishes_only_the_users_file() {
        anna.run("push", shared.toString(), "--allow", "restricted").expect(0);

        assertThat(pathsOfFiles("ls", "anna/shared", "--json")).containsExactly("anna/notes.txt");
    }

    @Test
    void offer_shares_only_the_users_file() {
        Fileswarm.Result offered = anna.run("offer", shared.toString(), "--allow", "restricted", "--json")
                .expect(0);

        assertThat(offered.err()).contains("paths (Fileswarm's own files)");
        assertThat(JsonLines.of(offered.out()))
                .filteredOn(line -> line.has("share"))
                .map(line -> line.requiredAt("/share/name").asString())
                .containsExactly("notes.txt");
    }

    @Test
    void an_own_file_is_refused_by_name() {
        for (String command : List.of("push", "offer")) {
            Fileswarm.Result refused = anna.run(command, shared + "/host/tracker/join-link", "--json")
                    .expect(1);
            assertThat(refused.out() + refused.err()).contains("file-refused");
        }
    }

    @Test
    void followed_links_do_not_reach_into_a_store() throws IOException {
        Path links = Files.createDirectory(folder.resolve("links"));
        Files.createSymbolicLink(links.resolve("messages"), shared.resolve("anna/store/catalogue.mv"));
        Files.createSymbolicLink(links.resolve("notes"), shared.resolve("anna/notes.txt"));

        assertThat(pathsOfFiles("push", links.toString(), "--follow-links", "--dry-run", "--json"))
                .containsExactly("notes");
    }

    @Test
    void a_join_link_and_a_backup_are_likely_secrets() throws IOException {
        Path wiki = Files.createDirectory(folder.resolve("wiki"));
        Files.writeString(wiki.resolve("onboarding.md"), "Join with " + invite() + ".\n");
        Files.writeString(wiki.resolve("address.md"), "https://tracker:8420#pin." + "a".repeat(28));
        Files.writeString(wiki.resolve("other.backup"), "of another program");
        Files.copy(Path.of("../compatibility/0fa25e44/tracker.backup"), wiki.resolve("tracker.backup"));

        assertThat(anna.run("push", wiki.toString(), "--strict").expect(1).err())
                .contains("likely secrets", "onboarding.md", "tracker.backup")
                .doesNotContain("address.md", "other.backup");
    }

    private String invite() {
        return operator.run("admin", "invite").expect(0).out().strip();
    }

    private List<String> pathsOfFiles(String... command) {
        return JsonLines.of(anna.run(command).expect(0).out()).stream()
                .filter(line -> line.path("kind").asString().equals("file"))
                .map(line -> line.required("path").asString())
                .toList();
    }
}
