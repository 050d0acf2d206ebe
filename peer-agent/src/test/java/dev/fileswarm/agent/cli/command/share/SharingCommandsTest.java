package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code offer}, {@code shares} and {@code withdraw}, between homes whose agents run in this process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("offers")
class SharingCommandsTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        homes = new AgentHomes(shared);
        anna = homes.online("anna");
        ben = homes.online("ben");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void useFolder(@TempDir Path own) {
        folder = own;
    }

    private String file(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.writeString(folder.resolve(path), text).toString();
    }

    private CommandLineRunner annaOnTerminal() {
        return new CommandLineRunner(anna.home().getParent()).onTerminal().with("NO_COLOR", "1");
    }

    @Test
    void a_terminal_gets_the_command_for_the_receiver() throws IOException {
        var ran = annaOnTerminal().run("offer", file("my notes.txt", "notes"));

        assertThat(ran.out())
                .isEqualTo(
                        "offered my notes.txt  5 B\nevery machine can read it\non other machines: fileswarm get 'my notes.txt'\n");
    }

    @Test
    void a_first_offer_is_no_repeat_even_if_the_agents_sync_has_listed_it_first() throws IOException {
        String path = file("first.txt", "first");
        String id = anna.run("id", path).out().split(" ", 2)[0];
        homes.tracker().addOffer("first.txt", "anna", ContentId.parse(id));

        assertThat(anna.run("offer", path).out()).startsWith("offered first.txt");
        assertThat(anna.run("offer", path).out()).startsWith("already-offered first.txt");
    }

    @Test
    void one_of_two_new_copies_is_no_repeat_even_if_the_agents_sync_has_listed_them_first() throws IOException {
        String path = file("a/twin.txt", "twin");
        homes.tracker()
                .addOffer(
                        "twin.txt",
                        "anna",
                        ContentId.parse(anna.run("id", path).out().split(" ", 2)[0]));

        assertThat(anna.run("offer", path, file("b/twin.txt", "twin")).out())
                .startsWith("offered twin.txt")
                .contains("\nalready-offered twin.txt");
    }

    @Test
    void other_bytes_of_the_same_size_and_time_are_no_repeat() throws IOException {
        Path path = Path.of(file("build.bin", "first"));
        FileTime time = Files.getLastModifiedTime(path);
        anna.run("offer", path.toString());
        Files.setLastModifiedTime(Files.writeString(path, "other"), time);

        assertThat(anna.run("offer", path.toString()).out())
                .contains(anna.run("id", path.toString()).out().split(" ", 2)[0])
                .doesNotContain("already-offered");
    }

    @Test
    void a_folder_that_is_nested_too_deeply_is_refused() throws IOException {
        file("deep/" + "d/".repeat(257) + "file", "text");

        var ran = anna.run("offer", folder.resolve("deep").toString());

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("256 levels");
    }

    @Test
    void the_same_name_and_content_are_a_repeat_from_any_path() throws IOException {
        String path = file("a/copy.txt", "copy");

        assertThat(anna.run("offer", path, folder.resolve("a").toString()).out())
                .startsWith("offered copy.txt")
                .contains("\nalready-offered copy.txt");
        assertThat(anna.run("offer", file("b/copy.txt", "copy")).out()).startsWith("already-offered copy.txt");
    }

    @Test
    void rm_of_an_offered_file_names_withdraw() throws IOException {
        String path = file("old notes.txt", "old");
        anna.run("offer", path, file("old.txt", "older"));

        assertThat(anna.run("rm", "old.txt").status()).isEqualTo(3);
        assertThat(anna.run("rm", "old.txt").err()).contains("fileswarm withdraw old.txt");
        assertThat(annaOnTerminal().typing("n\n").run("rm", "old.txt").err())
                .contains("fileswarm withdraw old.txt")
                .doesNotContain("[y/N]");
        assertThat(anna.run("rm", path).err()).contains("fileswarm withdraw '" + path);
        Path real = Path.of(path);
        Path linked = Files.createSymbolicLink(real.resolveSibling("link"), real.getParent());
        assertThat(anna.run("rm", linked.resolve("old.txt").toString()).err()).contains("is an offered file");
        assertThat(anna.run("rm", "other.txt").err()).doesNotContain("withdraw");
        assertThat(anna.run("withdraw", "old.txt", path).status()).isZero();
    }

    @Test
    void withdraw_says_when_the_tracker_will_be_told_later() throws IOException, InterruptedException {
        AgentHomes own = new AgentHomes(folder);
        try {
            CommandLineRunner cleo = own.online("cleo");
            AgentHomes.succeed(cleo, "offer", file("now.txt", "now"), file("later.txt", "later"));
            assertThat(cleo.run("withdraw", "now.txt").err()).isEmpty();
            own.tracker().away(true);

            var ran = cleo.run("withdraw", "later.txt");

            assertThat(ran.status()).isZero();
            assertThat(ran.out()).startsWith("withdrew later.txt");
            assertThat(ran.err()).contains("will be told later");
        } finally {
            own.tracker().away(false);
            own.stop();
        }
    }

    @Test
    void the_shell_expands_a_pattern_in_the_users_folder() throws IOException {
        file("typed.txt", "typed");
        var shell = new CommandLineRunner(anna.home().getParent()).ofAccountAt(folder.toString());

        assertThat(shell.typing("offer ~/*.txt\n")
                        .run("shell", "--home", anna.home().toString())
                        .out())
                .contains("typed.txt");
    }

    @Test
    void a_terminal_gets_a_summary_of_many_files_and_a_pipe_gets_all() throws IOException {
        for (int i = 10; i < 30; i++) file("f" + i, "" + i);

        var summary = annaOnTerminal().typing("n\n").run("offer", folder.toString());

        assertThat(summary.out())
                .hasLineCount(8)
                .contains("every machine can read them")
                .contains("... and 15 more: 20 files, 40 B\n")
                .endsWith("fileswarm get f10\n");
        assertThat(anna.run("offer", folder.toString()).out().lines())
                .hasSize(20)
                .allMatch(line -> line.startsWith("already-offered f"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"offer", "id"})
    void the_part_of_a_path_that_is_not_utf8_is_named(String command) {
        var ran = anna.run(command, folder + "/caf\uFFFD/menu.txt");

        assertThat(ran.status()).isEqualTo(ExitStatus.NOT_FOUND.code());
        assertThat(ran.err()).contains("the name \"caf\uFFFD\" is not valid UTF-8");
    }

    @Test
    void everything_that_is_served_is_listed_and_can_be_withdrawn() throws IOException {
        AgentHomes.succeed(
                anna, "offer", file("whole.txt", "whole"), file("half.txt", "half and half"), "--chunks", "2");
        file("model/weights", "1 2 3");
        AgentHomes.succeed(anna, "push", folder.resolve("model").toString());
        AgentHomes.succeed(ben, "offer", file("own.txt", "own"));
        AgentHomes.succeed(ben, "get", "whole.txt", "anna/model");
        AgentHomes.succeed(ben, "get", "half.txt", "--chunks", "0");

        assertThat(ben.run("shares").out().lines().skip(1).map(line -> line.replaceFirst("(\\S+) +(\\S+).*", "$1 $2")))
                .containsExactly(
                        "own.txt offered", "anna/model:v1 downloaded", "whole.txt downloaded", "half.txt partial");

        AgentHomes.succeed(ben, "withdraw", "own.txt", "anna/model:v1", "whole.txt", "half.txt");

        assertThat(ben.run("shares").out()).isEqualTo("nothing is shared\n");
        assertThat(ben.home().resolveSibling("whole.txt")).hasContent("whole");
        await().until(() -> !anna.run("search-file", "whole.txt").out().contains("ben")
                && !anna.run("search-file", "half.txt").out().contains("ben"));
    }

    @Test
    void a_home_without_an_agent_lists_what_its_next_agent_will_serve() throws IOException {
        AgentHomes.succeed(anna, "offer", file("later.txt", "later"));
        CommandLineRunner cleo = homes.registered("cleo");
        AgentHomes.succeed(cleo, "get", "later.txt");

        var ran = cleo.run("shares", "--json");

        assertThat(ran.out()).contains("\"kind\":\"downloaded\",\"name\":\"later.txt\"", "\"serving\":false");
        assertThat(cleo.agents()).isEmpty();
    }

    @Test
    void offer_refuses_an_unfinished_file() throws IOException {
        String path = file("copy.iso", "half");

        try (PausedWriter _ = new PausedWriter(Path.of(path))) {
            assertThat(anna.run("offer", path).err()).contains("nothing was offered", "look incomplete", "copy.iso");
        }
        assertThat(anna.run("offer", path).err()).doesNotContain("incomplete");
    }

    @Test
    void a_missing_file_stops_the_offer_before_anything_is_shared() throws IOException {
        var ran = anna.run("offer", "absent.txt", file("present.txt", "present"));

        assertThat(ran.status()).isEqualTo(3);
        assertThat(ran.err()).contains("absent.txt");
        assertThat(anna.run("shares").out()).doesNotContain("present.txt");
    }

    @Test
    void two_dots_after_a_link_lead_to_the_parent_of_its_target() throws IOException {
        Path link =
                Files.createSymbolicLink(folder.resolve("link"), Files.createDirectories(folder.resolve("far/away")));
        file("far/meant.txt", "1");
        file("meant.txt", "another file");

        assertThat(anna.run("offer", link + "/../meant.txt").out()).contains(" 1 B");
    }

    @Test
    void a_path_that_would_mean_another_file_to_the_agent_is_resolved_by_the_command() throws IOException {
        Path real = Path.of(file("own.txt", "own")).toRealPath();

        assertThat(anna.surroundings().resolveForAgent(Path.of("/proc/self/root" + real)))
                .isEqualTo(real);
        assertThat(anna.run("push", "/dev/fd/999999", "piped").err()).contains("save its data to a file first");
    }

    @Test
    void a_pushed_folder_that_has_changed_is_marked_on_a_terminal_and_in_json() throws IOException {
        CommandLineRunner dora = homes.onlineWithoutPushCache("dora");
        var terminal =
                new CommandLineRunner(dora.home().getParent()).onTerminal(200).with("NO_COLOR", "1");
        file("site/page", "first");
        assertThat(dora.run("push", folder.resolve("site").toString()).err())
                .contains("editing it makes this version unavailable");
        assertThat(terminal.run("shares").out()).contains("dora/site:v1  pushed");

        file("site/page", "second");
        AgentHomes.succeed(anna, "get", "dora/site", "--background"); // the upload notices the change

        AgentHomes.awaitInbox(terminal, "dora/site:v1 has changed at \"page\" (only its unchanged files");
        assertThat(terminal.run("shares").out()).contains("dora/site:v1  changed");
        assertThat(terminal.run("shares").err()).contains("files of dora/site:v1 are no longer served");
        assertThat(dora.run("shares").out()).contains("dora/site:v1  pushed");
        assertThat(dora.run("shares", "--json").out()).contains("\"kind\":\"pushed\"", "\"changed\":true");
    }
}
