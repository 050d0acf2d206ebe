package dev.fileswarm.agent.cli.access;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that ask the tracker beside a running agent. */
@Tag("slow")
@Tag("commands")
class LookupsTest {
    private static final ContentId CONTENT = ContentId.parse("a".repeat(64) + "-8");

    private AgentHomes homes;
    private CommandLineRunner anna;
    private String file;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        file = Files.writeString(folder.resolve("model"), "a").toString();
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    private static void offer(FakeTracker tracker, String name) {
        tracker.addPeer("bob", null, true);
        tracker.addOffer(name, "bob", CONTENT);
    }

    @Test
    void lookups_run_in_the_agent() throws IOException {
        offer(homes.tracker(), "report.pdf");
        Lookups lookups = new Invocation(anna.surroundings(), new GlobalOptions())
                .member()
                .lookups();

        List<FileRow> rows = lookups.run(service -> service.offers(OfferFilter.named(null, new PeerName("bob")), 5))
                .rows();
        String name = lookups.run(service -> service.nameOf(service.file("aaaaaaaa", null), "bob"));

        assertThat(rows).extracting(FileRow::name).containsExactly("report.pdf");
        assertThat(name).isEqualTo("report.pdf");
        assertThat(lookups.ranInAgent()).isTrue();
        var mistyped = anna.run("get", "reprot.pdf");
        assertThat(mistyped.status()).isEqualTo(3);
        assertThat(mistyped.err()).contains("did you mean \"report.pdf\"?");
    }

    @Test
    void archives_are_listed_by_the_agent() throws IOException {
        succeed(anna, "push", file);
        Invocation invocation = new Invocation(anna.surroundings(), new GlobalOptions());
        Lookups lookups = invocation.member().lookups();

        List<Archive> archives =
                lookups.run(service -> service.archives(new PeerName("anna"), new ArtifactName("model")));

        assertThat(archives).isEmpty();
        assertThat(lookups.ranInAgent()).isTrue();
    }

    @Test
    void a_command_with_another_tracker_asks_that_one() throws IOException {
        offer(homes.tracker(), "ours.pdf");
        try (FakeTracker other = FakeTracker.start()) {
            offer(other, "theirs.pdf");

            assertThat(anna.run("list", "--tracker", other.url()).out())
                    .contains("theirs.pdf")
                    .doesNotContain("ours.pdf");
        }
    }

    @Test
    void a_pipe_is_told_on_stderr_that_there_are_only_artifacts() {
        assertThat(anna.run("list").err()).isEmpty();
        succeed(anna, "push", file);

        var list = anna.run("list");

        assertThat(list.out()).isEqualTo("no online machine offers any files\n");
        assertThat(list.err()).contains("--artifacts");
        assertThat(anna.run("search", "model").err()).contains("--artifacts");
        assertThat(anna.run("search", "model", "--min-size", "1MiB").err()).isEmpty();
        assertThat(anna.run("list", "--artifacts").err()).isEmpty();
    }

    @Test
    void commands_of_a_banned_member_name_the_ban() throws IOException {
        homes.tracker().addPeer("bob", null, true);
        CommandLineRunner stopped = homes.registered("carl");
        homes.tracker().closed("secret").ban("anna");
        homes.tracker().ban("carl");

        for (String command : List.of("push " + file, "list", "get x.bin", "message bob hi")) {
            requireBanNamed(anna, command);
        }
        assertThat(anna.run("offer", file).err()).contains("banned");
        requireBanNamed(stopped, "push " + file);
        stopped.run("stop");
    }

    private static void requireBanNamed(CommandLineRunner home, String command) {
        var ran = home.run((command + " --json").split(" "));
        assertThat(ran.err()).as(command).contains("banned");
        assertThat(ran.status()).as(command).isEqualTo(4);
    }
}
