package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A push asks about {@code .gitignore} files as a sync does, once for a folder. */
@Tag("slow")
@Tag("artifacts")
class GitignorePushTest extends TwoWritersFixture {
    private Path answer;

    @BeforeEach
    void ignoreSettings() throws Exception {
        shell("cd annas; echo db.yml > .gitignore; echo 'password: 1' > db.yml");
        answer = annas.resolve(".fileswarmignore");
    }

    private String files() {
        return anna.run("ls", artifact).out();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "push",
                "push --watch",
                "push --dry-run",
                "push --readers ben",
                "link --share --start-gateway",
                "offer"
            })
    void a_script_without_an_answer_shares_nothing(String command) throws Exception {
        Path checkout = copy(annas, folder.resolve("checkout" + count));

        assertThat(failed(run(anna, new String[] {checkout.toString()}, command.split(" "))))
                .containsPattern("lists these files: \\S*db.yml");

        assertThat(anna.run("readers", "anna/checkout" + count).status()).isNotZero();
        assertThat(anna.run("shares").out()).doesNotContain("checkout" + count);
        assertThat(checkout.resolve(".fileswarmignore")).doesNotExist();
    }

    @Test
    void the_question_comes_before_the_ignored_files_can_fail_the_scan() throws Exception {
        shell("mkdir -p app/venv; cd app; echo venv > .gitignore; ln -s /bin/sh venv/python");

        assertThat(ok(annaTyping("").run("push", folder.resolve("app").toString(), "app" + count)))
                .contains("venv/python. Push them too?");
    }

    @Test
    void enter_leaves_the_files_out_for_every_writer_and_later_project() throws Exception {
        assertThat(failed(push(anna, annas))).contains("--gitignore", "--no-gitignore");
        assertThat(ok(push(annaTyping(""), annas))).contains("db.yml. Push them too?");

        ok(get(ben, bens));
        shell("cd parent/bens; echo 2 > db.yml; mkdir app; echo out > app/.gitignore; echo 3 > app/out");
        ok(push(ben, bens));

        assertThat(files()).contains("app/.gitignore").doesNotContain("db.yml", "app/out");
    }

    @Test
    void the_other_answer_holds_too() throws Exception {
        ok(push(annaTyping("y"), annas));
        shell("echo 2 > annas/test/db.yml");

        ok(push(anna, annas));

        assertThat(files()).contains("test/db.yml");
        assertThat(answer).hasContent("#gitignore: no");
    }

    @Test
    void a_dry_run_and_a_refused_push_record_no_answer() throws Exception {
        var dry = push(anna, annas, "--gitignore", "--dry-run");
        assertThat(ok(dry)).contains("(matched by .gitignore): db.yml");
        Files.writeString(annas.resolve(".env"), "PASSWORD=1");
        assertThat(failed(push(anna, annas, "--gitignore"))).contains(".env");
        assertThat(answer).doesNotExist();

        Files.writeString(answer, "#gitignore: yes\n*.o\n");
        failed(push(anna, annas, "--no-gitignore"));
        assertThat(answer).hasContent("#gitignore: yes\n*.o\n");
    }

    @Test
    void a_file_that_was_left_out_is_known_without_its_line_and_under_another_name() throws Exception {
        shell("cd annas; echo /raw >> .gitignore; mkdir raw; echo names > raw/list");
        ok(push(anna, annas, "--gitignore"));

        shell("cd annas; mv raw cohort; echo /raw > .gitignore");

        assertThat(failed(push(anna, annas)))
                .contains("because of \".gitignore\"", "--allow cohort/list", "--allow db.yml");
    }

    @Test
    void a_watch_holds_for_a_listed_file_that_comes_later() throws Exception {
        Files.delete(annas.resolve("db.yml"));
        ok(push(anna, annas, "--watch"));

        shell("echo 2 > annas/db.yml");
        await().until(() -> anna.run("status").toString().contains(".gitignore lists these files: db.yml"));
        ok(push(anna, annas, "--gitignore"));
        shell("echo 3 > annas/test/db.yml; echo 4 > annas/test/later");

        await().until(() -> files().contains("test/later"));
        assertThat(files()).doesNotContain("db.yml");
        ok(anna.run("withdraw", annas.toString()));
    }
}
