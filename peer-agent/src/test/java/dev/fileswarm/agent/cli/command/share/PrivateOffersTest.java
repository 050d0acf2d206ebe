package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code offer --readers}, and the commands that people try in its place. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("members")
class PrivateOffersTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        ben = homes.online("ben");
        homes.registered("carl");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    private Path write(String name, String text) throws IOException {
        Path file = anna.home().resolveSibling(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private CommandLineRunner.Ran offer(String file, String readers, String... options) {
        var ran = TwoWritersFixture.run(anna, options, "offer", file, "--readers", readers);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    @Test
    void an_offline_reader_gets_the_command_and_then_the_offered_bytes() throws IOException {
        CommandLineRunner dora = homes.registered("dora");
        write("50%.txt", "first");
        assertThat(offer("50%.txt", "dora").out())
                .isEqualTo("offered 50%.txt  5 B, only to dora\nsent to dora: fileswarm get anna/50_.txt -o 50%.txt\n");
        write("50%.txt", "second");

        homes.start(dora, "dora");
        AgentHomes.awaitInbox(dora, "anna shared a file with you: fileswarm get anna/50_.txt -o 50%.txt");
        succeed(dora, "get", "anna/50_.txt", "-o", "50%.txt");
        assertThat(dora.home().resolveSibling("50%.txt")).hasContent("first");
        assertThat(ben.run("get", "anna/50_.txt", "--give-up-after", "1s").status())
                .isNotZero();

        offer("50%.txt", "Dora");
        succeed(dora, "get", "anna/50_.txt", "-o", "50%.txt");
        assertThat(dora.home().resolveSibling("50%.txt")).hasContent("second");
    }

    @Test
    void a_refused_push_leaves_the_readers_as_they_were() throws IOException {
        write("study/notes", "public");
        succeed(anna, "push", "study");
        write("study/.env", "PASSWORD=x");

        assertThat(anna.run("push", "study", "--readers", "ben").err()).contains("nothing was pushed");
        assertThat(anna.run("readers", "study").out()).doesNotContain("ben");

        var allowed = anna.run("push", "study", "--readers", "ben", "--allow", ".env");
        assertThat(allowed.out()).contains("and ben can read it");
        assertThat(allowed.err()).contains("earlier versions were public");
        write("study/.netrc", "password x");
        assertThat(anna.run("push", "study", "--readers", "carl").err()).contains("nothing was pushed");
        assertThat(anna.run("readers", "study").out()).contains("ben").doesNotContain("carl");
    }

    @Test
    void other_readers_and_other_files_get_other_artifacts_and_withdraw_ends_all() throws IOException {
        write("pay.txt", "one");
        write("old/pay.txt", "two");
        var concurrent = CompletableFuture.supplyAsync(() -> offer("pay.txt", "ben"), Thread::startVirtualThread);
        assertThat(offer("pay.txt", "carl").out() + concurrent.join().out())
                .contains("anna/pay.txt\n", "anna/pay-2.txt -o pay.txt");
        assertThat(offer("old/pay.txt", "ben").out()).contains("anna/pay-3.txt");

        succeed(anna, "withdraw", "pay.txt");
        assertThat(anna.run("shares").out()).doesNotContain("anna/pay");
    }

    @Test
    void an_artifact_that_is_public_or_pushed_by_hand_or_has_a_writer_is_left_alone() throws IOException {
        write("plan", "plan");
        succeed(anna, "offer", "plan");
        succeed(anna, "push", "plan");
        succeed(anna, "push", "plan", "plan-2", "--readers", "ben", "--allow", "public");
        succeed(anna, "writers", "plan-3", "add", "carl");

        var ran = offer("plan", "ben", "--allow", "public");
        assertThat(ran.out()).contains("anna/plan-4");
        assertThat(ran.err()).contains("to every machine, as anna/plan");

        succeed(anna, "writers", "plan-4", "add", "carl");
        assertThat(offer("plan", "ben", "--allow", "public").out()).contains("anna/plan-5");
    }

    @Test
    void a_file_that_is_offered_to_every_machine_is_not_called_private() throws IOException {
        write("recipe", "soup");
        succeed(anna, "offer", "recipe");

        assertThat(offer("recipe", "ben", "--allow", "public").out())
                .contains("public already")
                .doesNotContain("only to");
    }

    private CommandLineRunner answering(String answer) {
        return new CommandLineRunner(anna.home().getParent())
                .with("FILESWARM_TRACKER", homes.tracker().url())
                .onTerminal()
                .typing(answer);
    }

    @ParameterizedTest
    @CsvSource({"push, ben", "push, @lab", "offer, ben"})
    void a_recipient_in_place_of_a_name_is_asked_about(String command, String recipient) throws IOException {
        write("review", "review");
        var ran = answering("\n").run(command, "review", recipient);

        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains("Share with every machine?", "review --readers " + recipient);
        var script = anna.run(command, "review", recipient);
        assertThat(script.status()).isOne();
        assertThat(script.err()).contains("review --readers " + recipient, "--allow name");
        assertThat(anna.run("shares").out()).doesNotContain("review");
    }

    @Test
    void a_terminal_is_asked_and_advised_once_and_always_told_who_can_read() throws IOException {
        write("menu", "menu");
        write("wages", "wages");
        assertThat(answering("y\n").run("push", "menu", "carl").out()).contains("every machine can read it");
        succeed(answering(""), "push", "menu", "carl");

        for (var ran : List.of(
                answering("").run("push", "wages", "--readers", "ben"),
                answering("").run("push", "wages"))) {
            assertThat(ran.out()).contains("only anna, its writers and ben can read it");
            assertThat(ran.err()).doesNotContain("fileswarm:");
        }
    }

    @Test
    void a_wrong_reader_or_a_missing_file_shares_nothing_and_a_folder_does_not_stop_the_others() throws IOException {
        write("notes/.memo", "memo");
        assertThat(anna.run("offer", "notes/.memo", "--readers", "ben,nobody").status())
                .isEqualTo(3);
        assertThat(anna.run("offer", "notes/.memo", "--readers", "").status()).isEqualTo(2);
        assertThat(anna.run("shares").out()).doesNotContain("memo");

        assertThat(anna.run("offer", "missing", "notes/.memo", "--readers", "ben")
                        .status())
                .isEqualTo(3);
        assertThat(anna.run("shares").out()).doesNotContain("memo");

        var ran = anna.run("offer", "notes", "notes/.memo", "--readers", "ben,@lab,anna");
        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains("is a folder", "@lab got no message", "readers save .memo as memo");
        assertThat(ran.out()).contains("sent to ben: fileswarm get anna/memo\n");
    }

    @Test
    void block_names_the_commands_that_end_a_machines_access() throws IOException {
        homes.registered("eve");
        write("direct.txt", "direct");
        write("others.txt", "others");
        write("written.txt", "written");
        offer("direct.txt", "ben,eve");
        offer("others.txt", "ben");
        offer("written.txt", "ben");
        succeed(anna, "writers", "written.txt", "add", "eve");

        var ran = anna.run("block", "Eve");

        assertThat(ran.out()).isEqualToIgnoringCase("eve is blocked\n");
        assertThat(ran.err())
                .containsIgnoringCase("readers anna/direct.txt remove eve")
                .containsIgnoringCase("writers anna/written.txt remove eve")
                .doesNotContain("others.txt");
    }
}
