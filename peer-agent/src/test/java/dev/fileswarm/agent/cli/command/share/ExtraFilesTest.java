package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A folder that is restored over another one names the files that its version lacks, and {@code --delete} removes them. */
@Tag("slow")
@Tag("watches")
class ExtraFilesTest extends TwoWritersFixture {
    /** Makes v2, which changes {@code test/a} and adds {@code test/override} and {@code test/new/x}. */
    private void pushAdditions() throws Exception {
        shell("cd annas; echo '*.log' > .fileswarmignore; cd test; mkdir new; echo v2 | tee a override new/x");
        ok(push(anna, annas));
    }

    private Ran restore(CommandLineRunner home, Path into, String... options) {
        return run(home, options, "get", artifact + ":v1/test", "--into", into.toString(), "--force");
    }

    /** Lets a shell split the suggested command into its words, and runs it. */
    private Ran paste(CommandLineRunner home, String notes) throws Exception {
        Matcher command = Pattern.compile("(?m)fileswarm (?:--\\S+ \\S+ )*(get .*--delete.*)$")
                .matcher(notes);
        assertThat(command.find()).as(notes).isTrue();
        shell("printf '%s\\0' " + command.group(1) + " > words");
        return home.run(Files.readString(folder.resolve("words")).split("\0"));
    }

    @Test
    void the_command_removes_what_a_later_version_added_and_the_result_is_an_edit() throws Exception {
        pushAdditions();
        shell("cd annas/test; echo log | tee build.log 'a (conflict, anna)'");

        String notes = ok(restore(anna, annas));
        assertThat(notes)
                .contains("\"override\"", "\"new/x\"")
                .doesNotContain("build.log", "conflict", "not been pushed");
        assertThat(annas.resolve("test/override")).exists();

        assertThat(ok(paste(anna, notes))).contains("removed \"new/x\", \"override\"");
        assertThat(annas.resolve("test").toFile().list())
                .containsExactlyInAnyOrder("a", "b", "build.log", "a (conflict, anna)");
        assertThat(ok(restore(anna, annas))).doesNotContain("--delete");
        assertThat(ok(push(anna, annas, "--if-current"))).doesNotContain("warning");
    }

    @Test
    void unpublished_files_are_pointed_out_and_history_keeps_them() throws Exception {
        pushAdditions();
        shell("cd annas/test; echo draft > mine; chmod 600 mine; echo edited > override");

        String notes = ok(restore(anna, annas, "--history"));
        assertThat(notes).containsPattern("not been pushed.*\"mine\", \"override\"\n");
        Matcher id = Pattern.compile("\"mine\" back: .*--history (\\S+)").matcher(ok(paste(anna, notes)));
        assertThat(id.find()).isTrue();

        assertThat(annas.resolve("test").toFile().list()).containsExactlyInAnyOrder("a", "b");
        ok(anna.run("get", "--history", id.group(1), "--into", folder.toString()));
        shell("test $(cat mine) = draft; test $(stat -c %a mine) = 600");
    }

    @Test
    void the_command_works_for_an_awkward_folder_that_is_no_working_copy() throws Exception {
        pushAdditions();
        Path plain = copy(annas, folder.resolve("-Ben's \"site\" $HOME"));
        Files.writeString(plain.resolve("test/build.log"), "ignored");
        Files.writeString(plain.resolve("test/it's spared"), "excluded");

        String notes = ok(restore(ben, plain, "--exclude", "it's *"));
        assertThat(notes).contains("\"override\"", "not been pushed");
        ok(paste(ben, notes));
        assertThat(plain.resolve("test").toFile().list())
                .containsExactlyInAnyOrder("a", "b", "build.log", "it's spared");
    }

    @Test
    void a_version_that_another_machine_serves_is_treated_alike() throws Exception {
        pushAdditions();
        CommandLineRunner cleo = homes.online("cleo");
        Path cleos = folder.resolve("cleos");
        ok(get(cleo, cleos));

        String notes = ok(restore(cleo, cleos));
        assertThat(notes).contains("\"override\"").doesNotContain("not been pushed");
        ok(paste(cleo, notes));
        assertThat(cleos.resolve("test").toFile().list()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void very_many_files_make_a_short_note_and_json_counts_them() throws Exception {
        shell("cd annas/test; seq 1200 | xargs touch");

        assertThat(ok(restore(anna, annas))).contains("1200").hasSizeLessThan(2_000);
        JsonNode extra = JsonMapper.shared()
                .readTree(restore(anna, annas, "--json").out().lines().toList().getLast())
                .at("/tree/extra");
        assertThat(extra.at("/files/count").asLong()).isEqualTo(1_200);
        assertThat(extra.at("/unpublished/count").asLong()).isEqualTo(1_200);
        ok(paste(anna, extra.path("command").asString()));
        assertThat(annas.resolve("test").toFile().list()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void an_unpublished_link_or_open_file_stays_and_a_file_beyond_the_budget_is_kept() throws Exception {
        CommandLineRunner dora = homes.registered("dora");
        Files.writeString(HomeFile.CONFIG.in(dora.home()), "history-size = \"1MiB\"\n", StandardOpenOption.APPEND);
        homes.start(dora, "dora");
        Path doras = folder.resolve("doras");
        ok(get(dora, doras));
        shell("cd doras/test; seq 500000 > large; echo small > small; ln -s ../train link");
        Process writer = new ProcessBuilder("cat")
                .redirectOutput(doras.resolve("test/open").toFile())
                .start();
        try {
            assertThat(failed(restore(dora, doras, "--delete"))).contains("\"link\", \"open\"");
        } finally {
            writer.destroy();
        }

        assertThat(doras.resolve("test").toFile().list()).containsExactlyInAnyOrder("a", "b", "link", "open");
        assertThat(dora.run("versions", artifact + "/test/large").out()).containsPattern("discarded .* 3.2 MiB +yes");
        assertThat(doras.resolve("train/c")).exists();
    }

    @Test
    void a_whole_version_from_history_names_them_too() throws Exception {
        pushAdditions();

        String notes = ok(anna.run("get", "--history", artifact + ":v1", "-o", annas.toString(), "--force"));
        ok(paste(anna, notes));
        assertThat(annas.resolve("test/override")).doesNotExist();
        assertThat(failed(anna.run("get", artifact, "--delete", "--dry-run"))).contains("cannot be combined");
    }
}
