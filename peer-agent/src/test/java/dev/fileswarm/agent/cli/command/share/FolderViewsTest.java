package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code shares}, {@code offer} and {@code seed} say of Anna's private folder, which Ben may read. */
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class FolderViewsTest {
    @TempDir
    Path folder;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private Path annas;
    private Path bens;

    @BeforeEach
    void share() throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        ben = homes.online("ben");
        annas = new TestTree().file("notes", "notes").file("plan", "plan").writeFolder(folder.resolve("annas"));
        bens = folder.resolve("bens");
        succeed(anna, "push", annas.toString(), "docs", "--readers", "ben");
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    private CommandLineRunner terminal(CommandLineRunner home) {
        return new CommandLineRunner(home.home().getParent())
                .with("FILESWARM_TRACKER", homes.tracker().url())
                .with("NO_COLOR", "1")
                .onTerminal(80);
    }

    private CommandLineRunner inside(Path workingFolder, CommandLineRunner home) {
        return new CommandLineRunner(workingFolder)
                .with("FILESWARM_TRACKER", homes.tracker().url())
                .with("FILESWARM_HOME", home.home().toString());
    }

    /** Without the path and the optional columns, which depend on the path's length. */
    private List<String> rows(CommandLineRunner home) {
        var ran = terminal(home).run("shares");
        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.out().lines()).allMatch(line -> line.length() <= 80);
        return ran.out()
                .lines()
                .filter(line -> line.startsWith("anna/"))
                .map(line -> line.replaceAll(" +", " ").replaceAll(" (/.*|pushed|downloaded|\\d snapshots|\\d+ B)", ""))
                .toList();
    }

    @Test
    void a_watch_shows_its_state_and_its_hold_until_it_is_withdrawn() throws IOException {
        assertThat(anna.run("push", annas.toString(), "docs", "--watch").out())
                .contains("subscribe anna/docs --into docs");
        Files.writeString(annas.resolve("plan"), "edited");
        await().untilAsserted(() -> assertThat(anna.run("status").err()).contains("for anna/docs: current at v2"));
        assertThat(rows(anna)).containsExactly("anna/docs:v2 anna,ben 0 no");

        assertThat(terminal(anna).run("status").out()).contains("1 folder shared");

        Files.writeString(annas.resolve(".env"), "A=1");
        await().untilAsserted(() ->
                assertThat(anna.run("shares", "--json").out()).contains("\"state\":\"held\"", "likely secrets: .env"));
        var inbox = await().until(() -> anna.run("inbox"), ran -> ran.err().contains("is held"));
        assertThat(inbox.out()).doesNotContain("is held");
        Files.delete(annas.resolve(".env"));
        await().until(() -> anna.run("inbox").err().contains("is no longer held"));
        homes.stop(anna);
        assertThat(anna.run("status").err()).contains("are pushed only while an agent");

        homes.start(anna, "anna");
        assertThat(anna.run("tag", "docs:v1", "latest").err()).contains("this holds the watch");
        assertThat(anna.run("withdraw", annas.toString()).err()).contains("is no longer watched");
        assertThat(anna.run("shares", "--json").out()).doesNotContain("anna/docs");
    }

    @Test
    void an_interrupted_seed_withdraws_what_it_has_offered() throws Exception {
        Path shared = new TestTree().file("first", "1").file("kept", "k").writeFolder(folder.resolve("shared"));
        for (String name : List.of("first", "kept"))
            Files.setLastModifiedTime(shared.resolve(name), FileTime.fromMillis(0));
        succeed(anna, "offer", shared.resolve("kept").toString());
        Thread seed = Thread.ofVirtual().start(() -> anna.run("seed", shared.toString()));
        await().until(() -> homes.tracker().offersOf("anna").size() == 2);
        Files.writeString(shared.resolve("second"), "2");
        await().until(() -> homes.tracker().offersOf("anna").size() == 3);

        seed.interrupt();
        seed.join();

        await().until(() -> homes.tracker().offersOf("anna").size() == 1);
        assertThat(anna.run("shares").out()).contains("kept").doesNotContain("first", "second");
    }

    @Test
    void seed_works_beside_a_running_agent_and_ends_with_it() throws Exception {
        Path shared = new TestTree().file("first", "1").writeFolder(folder.resolve("shared"));
        Files.setLastModifiedTime(shared.resolve("first"), FileTime.fromMillis(0));
        FutureTask<CommandLineRunner.Ran> seed = new FutureTask<>(() -> anna.run("seed", shared.toString()));
        Thread.ofPlatform().start(seed);
        await().until(() -> homes.tracker().offersOf("anna").size() == 1);
        Files.writeString(shared.resolve("second"), "2");
        await().until(() -> homes.tracker().offersOf("anna").size() == 2);

        homes.stop(anna);
        assertThat(seed.get().status()).as(seed.get().err()).isZero();
        assertThat(seed.get().out()).contains("seeding " + shared.toRealPath(), "no longer watched");
        assertThat(anna.run("shares").out()).doesNotContain("first", "second");
    }

    @Test
    void a_folder_has_one_row_through_parts_edits_and_turns() throws IOException {
        succeed(ben, "get", "anna/docs", "-o", bens.toString(), "--include", "plan");
        assertThat(rows(ben)).containsExactly("anna/docs:v1 (part) anna,ben 0 no");

        succeed(anna, "writers", "docs", "add", "ben");
        succeed(ben, "get", "anna/docs", "-o", bens.toString());
        Files.writeString(bens.resolve("plan"), "by ben");
        Files.writeString(bens.resolve("new"), "by ben");
        assertThat(rows(ben)).containsExactly("anna/docs:v1 anna,ben 2 no");

        succeed(ben, "push", bens.toString(), "anna/docs");
        assertThat(rows(anna)).containsExactly("anna/docs:v1 anna,ben 0 v2");
        assertThat(anna.run("shares", "--json").out())
                .contains("\"versions\":[1],\"part\":false,\"private\":true", "\"tagVersion\":2,\"newer\":true");

        succeed(anna, "get", "anna/docs", "-o", annas.toString(), "--include", "plan");
        assertThat(rows(anna)).containsExactly("anna/docs:v1+v2 anna,ben 0 v2");
        succeed(anna, "get", "anna/docs", "-o", annas.toString());
        assertThat(rows(anna)).containsExactly("anna/docs:v2 anna,ben 0 no");
    }

    @Test
    void an_edit_that_the_cache_covers_gets_no_note() throws IOException {
        Files.writeString(annas.resolve("plan"), "edited");
        succeed(ben, "get", "anna/docs", "-o", bens.toString());
        await().until(() -> anna.run("shares", "--json").out().contains("\"changed\":true"));

        assertThat(terminal(anna).run("shares").err()).isEmpty();
    }

    @Test
    void snapshots_of_many_folders_are_one_row_and_other_rows_are_in_the_order_of_their_versions() throws IOException {
        for (int step = 9; step <= 10; step++) {
            Path path = new TestTree().file("weights", "step " + step).writeFolder(folder.resolve("step-" + step));
            succeed(anna, "push", path.toString(), "kept", "--snapshot");
            succeed(anna, "push", path.toString(), "live");
        }

        assertThat(rows(anna))
                .map(row -> row.substring(0, row.indexOf(' ')))
                .containsExactly("anna/docs:v1", "anna/kept:v2", "anna/live:v1", "anna/live:v2");
        assertThat(terminal(anna).onTerminal(200).run("shares").out()).contains("2 snapshots");
        assertThat(anna.run("shares").out()).contains("anna/kept:v1", "anna/kept:v2");
    }

    @Test
    void pruning_shows_its_progress_and_makes_one_request_for_each_version() throws IOException {
        Path site = folder.resolve("site");
        for (int step = 1; step <= 5; step++)
            succeed(anna, "push", Files.writeString(site, "v" + step).toString(), "--snapshot");

        assertThat(terminal(anna).run("rm", "site", "--keep", "3", "--yes").err())
                .contains("removing old versions: 1 of 2");
        assertThat(terminal(anna)
                        .run("push", Files.writeString(site, "last").toString(), "--snapshot", "--keep", "2")
                        .err())
                .contains("removing old versions: 1 of 2");
        assertThat(homes.tracker().requests())
                .filteredOn(request -> request.matches("DELETE .*/site/versions/.*"))
                .hasSize(4);
        assertThat(anna.run("shares").out()).contains("site:v5", "site:v6").doesNotContain("site:v1", "site:v4");
    }

    @Test
    void a_download_by_path_has_its_own_size() {
        succeed(ben, "get", "anna/docs/plan", "-o", bens.toString());

        assertThat(ben.run("shares", "--json").out()).contains("\"size\":4,");
        assertThat(terminal(ben).onTerminal(200).run("shares").out()).contains(" 4 B ");
    }

    @Test
    void what_cannot_be_found_out_is_unknown() throws IOException {
        Path site = Files.writeString(folder.resolve("site"), "one");
        succeed(anna, "push", site.toString(), "--snapshot");
        succeed(anna, "push", Files.writeString(site, "second").toString(), "--snapshot");
        homes.stop(anna);
        Files.delete(site);
        Files.delete(annas.resolve("plan"));

        int requests = homes.tracker().requests().size();
        assertThat(anna.run("shares").out().lines()).hasSize(4);
        assertThat(homes.tracker().requests().stream().skip(requests)).noneMatch(request -> request.contains("/tags"));
        assertThat(rows(anna)).containsExactly("anna/docs:v1 anna,ben 1 no", "anna/site:v2 public ? ?");

        homes.tracker().away(true);
        assertThat(rows(anna)).containsExactly("anna/docs:v1 private 1 ?", "anna/site:v2 ? ? ?");
        homes.tracker().away(false);
    }

    @Test
    void get_names_a_working_copy_elsewhere_unless_it_is_given_a_destination() {
        assertThat(terminal(ben).run("get", "anna/docs", "-o", bens.toString()).err())
                .doesNotContain("also have");
        assertThat(terminal(ben).run("get", "anna/docs", "--into", "other").err())
                .doesNotContain("also have");

        assertThat(terminal(ben).onTerminal(400).run("get", "anna/docs").err())
                .contains("you also have anna/docs in ", "get anna/docs -o /");
        assertThat(terminal(ben).run("get", "anna/docs").err()).doesNotContain("also have");
    }

    @Test
    void get_inside_a_working_copy_offers_to_update_it_and_a_second_copy_holds_its_watch() throws IOException {
        succeed(ben, "get", "anna/docs", "-o", bens.toString());
        Files.writeString(annas.resolve("plan"), "edited");
        succeed(anna, "push", annas.toString(), "docs", "--watch");

        assertThat(inside(bens, ben)
                        .onTerminal()
                        .typing("y\n")
                        .run("get", "anna/docs")
                        .err())
                .contains("Update it");
        assertThat(bens.resolve("plan")).hasContent("edited");
        assertThat(bens.resolve("docs")).doesNotExist();

        for (var refused : List.of(
                inside(annas, anna).run("get", "anna/docs"),
                inside(annas, anna).run("get", "anna/docs", "--background"),
                inside(annas, anna).onTerminal(400).typing("\n").run("get", "anna/docs"))) {
            assertThat(refused.status()).isOne();
            assertThat(refused.err()).contains("a second copy", "get anna/docs -o ");
        }
        assertThat(inside(annas, anna).run("get", "--history", "anna/docs:v1").err())
                .contains("get --history anna/docs:v1 -o " + annas);
        assertThat(annas.resolve("docs")).doesNotExist();
        Files.createDirectory(bens.resolve("docs"));
        assertThat(inside(bens, ben).run("get", "anna/docs").status()).isOne();
        assertThat(bens.resolve("docs")).isEmptyDirectory();

        succeed(inside(annas, anna), "get", "anna/docs", "--into", ".");
        await().untilAsserted(() ->
                assertThat(anna.run("status").err()).contains("is held: \"docs\" is a second copy of anna/docs"));
    }

    @Test
    void status_counts_an_invitation_until_it_is_read() {
        assertThat(anna.run("sync", annas.toString(), "docs", "--with", "ben").err())
                .contains("pauses at the next reboot");

        await().untilAsserted(
                        () -> assertThat(terminal(ben).run("status").err()).containsPattern("1 unread message.*inbox"));
        assertThat(ben.run("status").err()).contains("1 unread message");
        succeed(ben, "inbox");
        assertThat(terminal(ben).run("status").err()).doesNotContain("unread");
    }

    @Test
    void status_counts_folders_and_files_and_not_their_versions() throws IOException {
        Path team = new TestTree().file("minutes", "first").writeFolder(folder.resolve("team"));
        succeed(anna, "sync", team.toString(), "team", "--with", "ben");
        assertThat(anna.run("status").out()).contains("2 folders shared");

        Path dump = folder.resolve("dump.sql");
        for (String text : List.of("one", "two")) {
            Files.writeString(annas.resolve("plan"), text);
            succeed(anna, "push", annas.toString(), "docs", "--snapshot");
            succeed(anna, "push", Files.writeString(dump, text).toString(), "--snapshot");
        }
        succeed(
                anna,
                "push",
                Files.writeString(folder.resolve("pushed.txt"), "pushed").toString());
        succeed(
                anna,
                "offer",
                Files.writeString(folder.resolve("offered.txt"), "offered").toString());

        assertThat(anna.run("status").out()).contains("2 folders and 3 files shared");
    }

    @Test
    void withdrawing_a_sync_warns_of_what_only_this_machine_has() throws IOException {
        succeed(anna, "sync", annas.toString(), "docs", "--with", "ben");
        Files.writeString(annas.resolve(".env"), "PASSWORD=example");
        await().untilAsserted(() -> assertThat(anna.run("status").err()).contains("needs you"));

        assertThat(anna.run("withdraw", annas.toString()).err())
                .contains(
                        "is no longer synced",
                        "no other machine that is online has your v1",
                        "only this machine has your changes to \".env\"");
    }

    @Test
    void a_file_outside_the_part_that_was_fetched_and_deleted_is_no_change() throws IOException {
        succeed(anna, "sync", annas.toString(), "docs", "--with", "ben");
        succeed(ben, "sync", bens.toString(), "anna/docs", "--include", "notes", "--wait");
        succeed(ben, "get", bens.resolve("plan").toString());
        succeed(ben, "sync", bens.toString(), "--wait");
        succeed(ben, "pause", bens.toString()); // so the sync has not seen the deletion
        Files.delete(bens.resolve("plan"));

        assertThat(ben.run("withdraw", bens.toString()).err())
                .contains("is no longer synced")
                .doesNotContain("only this machine");
        assertThat(annas.resolve("plan")).exists();
    }

    @Test
    void a_rollback_of_a_synced_folder_fails_if_its_target_has_no_source() throws IOException {
        succeed(anna, "sync", annas.toString(), "docs", "--with", "ben");
        Files.writeString(annas.resolve("plan"), "edited");
        await().untilAsserted(() ->
                assertThat(anna.run("status").err()).contains("only here (v2)", "anna changed \"plan\" in v2"));
        succeed(anna, "withdraw", "anna/docs:v1", "--forget");

        var ran = ben.run("rollback", "anna/docs");

        assertThat(ran.status()).as(ran.err()).isEqualTo(5);
        assertThat(ran.err()).contains("the tag has not moved");
    }

    @Test
    void a_get_that_waits_for_an_offline_publisher_names_a_version_that_is_online() throws Exception {
        succeed(ben, "get", "anna/docs", "-o", bens.toString());
        Files.writeString(annas.resolve("plan"), "edited");
        succeed(anna, "push", annas.toString(), "docs");
        homes.stop(anna);

        assertThat(ben.run("get", "anna/docs", "-o", "newest", "--give-up-after", "2")
                        .err())
                .contains("and is offline", "get anna/docs:v1", "subscribe anna/docs --archive")
                .doesNotContain(" tag ");
        succeed(ben, "get", "anna/docs:v1", "-o", "older");
    }

    @Test
    void offering_private_files_asks_a_person_and_stops_a_script() {
        String plan = annas.resolve("plan").toString();
        assertThat(terminal(anna).typing("\n").run("offer", plan).err())
                .contains("anna/docs", "Offer anyway?", "nothing was offered");
        assertThat(homes.tracker().offersOf("anna")).isEmpty();

        succeed(terminal(anna).typing("y\n"), "offer", plan);
        assertThat(anna.run("offer", annas.resolve("notes").toString()).err())
                .contains("files of the private anna/docs");
        assertThat(homes.tracker().offersOf("anna")).hasSize(1);

        homes.stop(anna);
        assertThat(terminal(anna).typing("n\n").run("seed", annas.toString()).err())
                .contains("Offer anyway?", "nothing was offered");
    }
}
