package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that sees an exposure or a loss which its user has not asked for refuses, and changes nothing. */
@Tag("slow")
@Tag("commands")
class UnaskedHarmTest extends TwoWritersFixture {
    @AfterEach
    void endSyncs() {
        homes.tracker().rollouts.reset();
        anna.run("withdraw", annas.toString());
        ben.run("withdraw", bens.toString());
    }

    private Ran sync(CommandLineRunner home, Path path, String... options) {
        return run(home, options, "sync", path.toString(), artifact);
    }

    private void pushWithoutPlan() throws IOException {
        Files.delete(annas.resolve("plan"));
        ok(push(anna, annas));
    }

    private Ran readFormerPlan() {
        return anna.run("get", "--history", artifact + ":v1/plan", "-o", "-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":v1"})
    void rm_keeps_the_only_copy_of_a_deleted_file(String version) throws IOException {
        pushWithoutPlan();

        String notes = ok(anna.run("rm", artifact + version));

        assertThat(readFormerPlan().out()).isEqualTo("plan");
        assertThat(notes).contains("withdraw --forget " + artifact + version);
    }

    @Test
    void rm_erases_history_on_request_and_its_question_says_so() throws IOException {
        pushWithoutPlan();

        assertThat(failed(annaTyping("n").run("rm", artifact, "--forget"))).contains("erase this machine's history");
        assertThat(failed(anna.run("rm", artifact, "--forget", "--keep", "1"))).contains("--forget");
        assertThat(readFormerPlan().out()).isEqualTo("plan");

        ok(anna.run("rm", artifact, "--forget"));
        failed(readFormerPlan());
    }

    @Test
    void the_question_of_rm_names_a_snapshot_that_is_an_only_copy() {
        ok(anna.typing("dump\n").run("push", "-", "shop.sql"));

        assertThat(failed(annaTyping("n").run("rm", "shop.sql"))).contains("only known copy of anna/shop.sql:v1");
    }

    @Test
    void each_writer_consents_once_before_its_saves_become_public() {
        assertThat(failed(sync(anna, annas))).contains("is public", "readers " + artifact, "--allow public");
        assertThat(failed(sync(ben, bens, "--dry-run"))).contains("is public", "ask anna");
        assertThat(failed(sync(annaTyping(""), annas))).contains("Sync anyway?");
        assertThat(anna.run("status").toString()).doesNotContain("syncing " + annas);

        ok(sync(annaTyping("y"), annas));
        assertThat(ok(sync(anna, annas))).doesNotContain("warning");
    }

    @Test
    void a_sync_does_not_feed_subscribers_unasked() {
        ok(anna.run("readers", artifact, "add", "ben"));
        homes.tracker().rollouts.play(Step.of("released", "web live", "db offline"));

        assertThat(failed(sync(anna, annas))).contains("2 subscribers", "--allow subscribers");
        assertThat(anna.run("status").toString()).doesNotContain("syncing " + annas);

        ok(sync(anna, annas, "--allow", "subscribers"));
        ok(sync(anna, annas));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@lab", "@lab,ben"})
    void a_member_that_would_read_on_through_a_group_is_not_removed(String readers) {
        homes.tracker().putInGroup("ben", "lab");
        ok(push(anna, annas, "--readers", readers));
        ok(sync(anna, annas));

        assertThat(failed(anna.run("sync", annas.toString(), "--remove", "ben")))
                .contains("would still read", "@lab");
        assertThat(anna.run("sync", annas.toString(), "--members").out()).containsPattern("ben +writer");

        ok(anna.run("sync", annas.toString(), "--remove", "ben,@lab"));
        assertThat(anna.run("readers", artifact).out()).doesNotContain("ben", "@lab");
    }

    @Test
    void a_member_of_a_public_folder_is_not_removed() {
        ok(sync(anna, annas, "--allow", "public"));

        assertThat(failed(anna.run("sync", annas.toString(), "--remove", "ben")))
                .contains("is public");
        assertThat(anna.run("sync", annas.toString(), "--members").out()).containsPattern("ben +writer");
    }

    @Test
    void a_wait_fails_while_no_member_has_the_changes() throws IOException {
        Files.writeString(annas.resolve("plan"), "edited");

        assertThat(failed(sync(anna, annas, "--allow", "public", "--wait", "--json")))
                .contains("not-current", "has your changes yet");
    }

    @Test
    void a_public_file_is_not_offered_as_a_private_one() throws IOException {
        String other = Files.writeString(folder.resolve("other"), "other").toString();
        String recipe = Files.writeString(folder.resolve("recipe"), "soup").toString();
        ok(anna.run("offer", recipe));

        assertThat(failed(anna.run("offer", other, recipe, "--readers", "ben")))
                .contains("offered to every machine", "withdraw " + recipe, "--allow public");
        assertThat(failed(anna.run("offer", annas.resolve("plan").toString(), "--readers", "ben")))
                .contains("public already", artifact, "--allow public");
        assertThat(failed(anna.run("push", recipe, "other", "--readers", "ben")))
                .contains("offered to every machine", "--allow public");
        for (String name : List.of("other", "recipe", "plan")) failed(anna.run("readers", name));

        ok(anna.run("withdraw", recipe));
        assertThat(anna.run("offer", recipe, "--readers", "ben").out()).contains("only to ben");
    }

    @Test
    void a_public_folder_is_not_pushed_as_a_private_one() {
        String[] push = {"push", annas.resolve("train").toString(), "part", "--readers", "ben"};

        assertThat(failed(anna.run(push))).contains("public already", artifact, "--allow public");
        failed(anna.run("readers", "part"));

        ok(run(anna, new String[] {"--allow", "public"}, push));
        ok(anna.run(push));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tag VERSION stable", "rollout start VERSION --tag stable"})
    void a_script_moves_no_tag_to_a_version_that_nobody_can_download(String command) throws IOException {
        benPushesPlan();
        ok(ben.run("withdraw", "--forget", bens.toString()));
        Awaitility.await()
                .until(() -> anna.run("versions", artifact, "--json").out().contains("\"completeCopies\":0"));
        String[] words = command.replace("VERSION", artifact + ":v2").split(" ");

        assertThat(failed(anna.run(words))).contains("has no source", "--allow-no-source");
        assertThat(anna.run("versions", artifact).out()).doesNotContain("stable");

        ok(run(anna, new String[] {"--allow-no-source"}, words));
    }
}
