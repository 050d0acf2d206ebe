package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Removing a reader succeeds only if it ends that reader's access, and giving up a name deletes no artifact unasked. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class EndingAccessTest {
    private AgentHomes homes;
    private CommandLineRunner anna;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        homes.registered("ben");
        homes.registered("carl");
        homes.registered("dora");
        succeed(anna, "readers", "model", "add", "ben", "carl", "@gpu");
        succeed(anna, "writers", "model", "add", "carl");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @ParameterizedTest
    @CsvSource({
        "remove, ben, Carl, writers anna/model remove",
        "remove, ben, dora, @gpu",
        "remove, ben, @gpus, @gpu",
        "remove, ben, bne, bne",
        "add, dora, bne, bne"
    })
    void one_reader_that_cannot_be_changed_stops_the_whole_command(
            String action, String good, String bad, String explanation) {
        String before = anna.run("readers", "model").out();

        var ran = anna.run("readers", "model", action, good, bad);

        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains(explanation);
        assertThat(anna.run("readers", "model").out()).isEqualTo(before);
    }

    @Test
    void the_list_of_readers_shows_the_owner_and_the_writers() {
        succeed(anna, "readers", "report", "add", "ben", "dora");
        succeed(anna, "writers", "report", "add", "carl", "dora");

        assertThat(anna.run("readers", "report").out().lines().map(line -> line.replaceAll("\\s+", " ")))
                .containsOnlyOnce("ben active", "dora writer", "anna owner", "carl writer");
        assertThat(anna.run("readers", "report", "--json").out())
                .contains("\"count\":2", "\"writers\":[\"carl\",\"dora\"]")
                .doesNotContain("\"name\":\"carl\"");
    }

    @Test
    void a_machine_that_would_still_read_through_a_group_is_removed_only_with_it() {
        homes.tracker().putInGroup("ben", "lab");
        succeed(anna, "readers", "data", "add", "ben", "dora", "@lab");

        var ran = anna.run("readers", "data", "remove", "dora", "Ben");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("would still read anna/data through @lab");
        assertThat(anna.run("readers", "data").out()).contains("ben", "dora");
        succeed(anna, "readers", "data", "remove", "dora");
        succeed(anna, "readers", "data", "remove", "ben", "@lab");
    }

    @Test
    void a_removal_can_be_repeated_but_not_mistyped() {
        succeed(anna, "readers", "notes", "add", "ben", "dora");

        assertThat(anna.run("readers", "notes", "remove", "bne").status()).isEqualTo(3);
        succeed(anna, "readers", "notes", "remove", "ben");
        succeed(anna, "readers", "notes", "remove", "ben");
    }

    @Test
    void an_owner_gives_up_its_name_only_on_request() throws IOException {
        CommandLineRunner eve = homes.online("eve");
        succeed(eve.typing("data"), "push", "-", "thesis");

        var refused = eve.run("deregister");
        assertThat(refused.status()).isEqualTo(4);
        assertThat(refused.err()).contains("eve/thesis", "--force");
        assertThat(anna.run("get", "eve/thesis", "-o", "-").out()).isEqualTo("data");

        succeed(eve, "logout");
        assertThat(eve.onTerminal().typing("\n").run("deregister").err()).contains("eve/thesis", "[y/N]");
        assertThat(eve.run("doctor").out()).contains("eve is signed out");
        assertThat(homes.tracker().peer("eve").online).isFalse();

        succeed(eve.typing("y\n"), "deregister");
        assertThat(homes.tracker().peer("eve")).isNull();
    }
}
