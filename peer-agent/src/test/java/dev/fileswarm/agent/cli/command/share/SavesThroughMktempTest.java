package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mode that a tool's temporary file has is no choice of the user. A {@code chmod} is one. */
@Tag("slow")
@Tag("artifacts")
@Needs(Ability.FILE_MODES)
class SavesThroughMktempTest extends TwoWritersFixture {
    private void save(String name, String text) throws Exception {
        shell("draft=$(mktemp ./draft.XXXXXX); echo %s > $draft; mv $draft annas/%s".formatted(text, name));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_shared_file_goes_on_unless_its_user_has_restricted_it(boolean isSynced) throws Exception {
        if (isSynced) {
            ok(anna.run("readers", artifact, "add", "ben"));
            ok(anna.run("sync", annas.toString(), artifact));
        }
        save("plan", "second");
        save("plan", "third");
        ok(push(anna, annas));
        shell("echo more >> annas/plan; chmod 600 annas/notes");
        ok(push(anna, annas));
        assertThat(ben.run("get", artifact + "/plan", "-o", "-").out()).isEqualTo("third\nmore\n");

        save("notes", "diary");
        save("new", "diary");

        assertThat(failed(push(anna, annas)))
                .contains("restricted here")
                .containsPattern("new\"?, \"?notes")
                .doesNotContain("plan");
        ok(anna.run("withdraw", annas.toString()));
    }
}
