package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands while Anna's v2 is with its canary. {@code MovesTest} has the rule. */
@Tag("slow")
@Tag("rollouts")
class UnreleasedVersionsTest extends TwoWritersFixture {
    @BeforeEach
    void pushToTheCanary() throws IOException {
        homes.tracker().rollouts.play(Step.of("canary", "canary live", "web staged"));
        Files.writeString(annas.resolve("plan"), "untested");
        ok(push(anna, annas, "--canary", "1"));
    }

    @AfterEach
    void release() {
        homes.tracker().rollouts.reset();
    }

    @Test
    void a_reader_stays_with_the_released_version_unless_it_names_the_new_one() {
        assertThat(ok(get(ben, bens))).contains("v2 is not released");
        assertThat(bens.resolve("plan")).hasContent("plan");
        assertThat(ben.run("shares").out().lines().filter(line -> line.contains(artifact + ":")))
                .singleElement()
                .asString()
                .doesNotContain("v2");

        assertThat(ben.run("get", artifact + ":v2/plan", "-o", "-").out()).isEqualTo("untested");
    }

    @Test
    void a_link_opens_the_released_version() {
        assertThat(ben.run("link", artifact + "/plan", "--start-gateway").out()).contains("/v1/plan");
    }

    @Test
    void the_folder_that_has_pushed_the_new_version_keeps_it() {
        get(anna, annas);

        assertThat(annas.resolve("plan")).hasContent("untested");
    }

    @Test
    void a_writer_is_told_the_number_of_the_version_to_build_on() throws IOException {
        Files.writeString(bens.resolve("notes"), "by ben");

        assertThat(failed(push(ben, bens))).contains("get " + artifact + " -o " + bens);
        assertThat(ok(get(ben, bens))).contains("name it: " + artifact + ":v2");

        ok(ben.run("get", artifact + ":v2", "-o", bens.toString()));
        ok(push(ben, bens));
    }
}
