package dev.fileswarm.agent.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that a person is told to give. */
class AdviceRendererTest {
    @TempDir
    Path folder;

    private final GlobalOptions options = new GlobalOptions();

    private String render(Advice advice) {
        return new AdviceRenderer(new CommandLineRunner(folder).surroundings(), options).render(advice);
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void text_that_looks_like_a_command_stays_text() {
        options.home = Path.of("/h");

        assertThat(render(Advice.of("kept fileswarm stop.txt; ").command("offer 'fileswarm stop.txt'")))
                .isEqualTo("kept fileswarm stop.txt; fileswarm --home /h offer 'fileswarm stop.txt'");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void only_the_commands_for_the_reader_get_options() {
        options.home = Path.of("/h");
        Advice advice = Advice.of("there: ")
                .commandForOthers("stop")
                .and(Advice.of("; here: ").command("peer"));

        assertThat(render(advice)).isEqualTo("there: fileswarm stop; here: fileswarm --home /h peer");
    }

    @Test
    void a_command_that_is_no_longer_in_a_stored_text_is_ignored() {
        options.home = Path.of("/h");

        assertThat(render(new Advice(
                        Advice.Kind.GENERAL, "edited", Advice.ofCommand("stop").commands())))
                .isEqualTo("edited");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_command_is_for_the_home_that_this_one_was_for() {
        options.home = Path.of("/tmp/anna lee");
        options.as = "bob";

        assertThat(render(Advice.of("\"").command("stop").and("\" ends it")))
                .isEqualTo("\"fileswarm --home '/tmp/anna lee' --as bob stop\" ends it");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void another_identity_that_is_named_is_one_of_the_home_that_this_one_was_for() {
        options.home = Path.of("/tmp/anna");
        options.as = "bob";

        assertThat(render(Advice.NONE.commandAs("carl", "register carl")))
                .isEqualTo("fileswarm --home /tmp/anna --as carl register carl");
    }

    @Test
    void what_takes_no_home_and_what_is_no_command_stays_as_it_is() {
        options.home = Path.of("/tmp/anna");

        for (String words : List.of("help get", "tracker")) {
            assertThat(render(Advice.ofCommand(words))).isEqualTo("fileswarm " + words);
        }
        assertThat(render(Advice.of("the fileswarm that runs"))).isEqualTo("the fileswarm that runs");
        assertThat(new AdviceRenderer(new CommandLineRunner(folder).surroundings(), options).renderIfAny(Advice.NONE))
                .isNull();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_secret_that_was_given_with_a_tracker_is_not_repeated() {
        options.tracker = "https://a:1#PIN.SECRET,https://b:2#PIN.SECRET";

        assertThat(render(Advice.ofCommand("list")))
                .isEqualTo("fileswarm --tracker 'https://a:1#PIN,https://b:2#PIN' list");
    }
}
