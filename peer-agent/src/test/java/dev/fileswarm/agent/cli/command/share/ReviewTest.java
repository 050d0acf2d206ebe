package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every way of sharing stops at a finding, changes nothing then, and remembers what was allowed. */
@Tag("slow")
@Tag("artifacts")
class ReviewTest extends TwoWritersFixture {
    private static final String KEY = "-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl\n";

    private String files() {
        return anna.run("ls", artifact).out();
    }

    @Test
    void a_folder_keeps_its_patterns_until_one_is_dropped() throws Exception {
        shell("cd annas; mkdir patients; echo names > patients/list");
        ok(push(anna, annas, "--exclude", "patients/"));

        assertThat(ok(push(anna, annas, "--exclude", "*.log"))).contains("as in the last push: --exclude patients/");
        assertThat(files()).contains("plan").doesNotContain("patients");

        ok(push(anna, annas, "--allow", "patients/"));
        assertThat(files()).contains("patients");
        assertThat(ok(push(anna, annas))).contains("*.log").doesNotContain("patients");
    }

    @Test
    void a_left_out_folder_is_known_under_another_name_and_by_another_way() throws Exception {
        shell("cd annas; mkdir patients step.tmp; echo names > patients/list; echo done > step.tmp/state");
        ok(push(anna, annas, "--exclude", "patients/", "--exclude", "*.tmp"));

        assertThat(failed(anna.run("push", annas.toString(), "other" + count))).contains("patients/list");
        assertThat(failed(anna.run("push", folder.toString(), "above" + count))).contains("annas/patients/list");
        assertThat(failed(anna.run("push", folder.toString(), "above" + count, "--dry-run")))
                .contains("annas/patients/list");
        assertThat(failed(anna.run("link", folder.toString(), "--share", "--start-gateway")))
                .contains("annas/patients/list");
        assertThat(anna.run("readers", folder.getFileName().toString()).status())
                .isNotZero();
        assertThat(failed(anna.run("offer", annas.toString()))).contains("patients/list");
        assertThat(failed(anna.run("sync", annas.toString(), "synced" + count, "--dry-run")))
                .contains("nothing was synced", "patients/list");

        shell("cd annas; mv patients cohort; mv step.tmp step");
        long before = latest();
        assertThat(failed(push(anna, annas)))
                .contains("--allow cohort/list", "--exclude cohort/,")
                .doesNotContain("step/state");
        assertThat(latest()).isEqualTo(before);
    }

    @Test
    void a_misspelt_line_of_the_ignore_file_stops_the_push_and_a_templates_lines_do_not() throws Exception {
        shell("cd annas; mkdir outputs ports manifest compiler; touch outputs/a ports/a manifest/a compiler/a");
        Files.writeString(annas.resolve(".fileswarmignore"), "output/\nparts/\nMANIFEST\ncompiled\npateints/\n");
        ok(push(anna, annas));

        shell("cd annas; mkdir patients; echo names > patients/list");
        assertThat(failed(push(anna, annas))).contains("\"pateints/\"", "--allow patients");
        assertThat(files()).doesNotContain("patients");

        ok(push(anna, annas, "--allow", "patients"));
        ok(push(anna, annas));
    }

    @Test
    void allowing_what_was_found_drops_no_pattern() throws Exception {
        shell("cd annas; mkdir patients staff; echo names > patients/list; echo wages > staff/pay");
        ok(push(anna, annas, "--exclude", "patients/", "--exclude", "staff/"));
        shell("mv annas/patients annas/cohort");

        ok(push(anna, annas, "--allow", "excluded"));

        assertThat(files()).contains("cohort/list").doesNotContain("staff");
    }

    @Test
    void enter_declines_and_a_yes_settles_the_path_but_no_other() throws Exception {
        Files.writeString(annas.resolve(".env"), "PASSWORD=1");
        assertThat(failed(push(annaTyping(""), annas))).contains("likely secrets: .env", "Push anyway?");
        assertThat(failed(push(anna, annas, "--json"))).contains("unsafe-push", "--allow .env");
        assertThat(latest()).isEqualTo(1);

        ok(push(annaTyping("y"), annas));
        Files.writeString(annas.resolve(".env"), "PASSWORD=2");
        ok(push(anna, annas));
        ok(get(ben, bens));
        benPushesPlan();

        Files.writeString(bens.resolve("deploy"), KEY);
        assertThat(failed(push(ben, bens))).contains("likely secrets: deploy").doesNotContain(".env");
    }

    @Test
    void test_keys_templates_and_a_trainers_modes_are_no_findings() throws Exception {
        Files.writeString(annas.resolve("test/server.key"), KEY);
        shell("cd annas; echo A= > .env.example; echo weights > last.pt; chmod 600 last.pt");
        ok(push(anna, annas));

        assertThat(failed(anna.run("offer", annas.resolve("test/server.key").toString())))
                .contains("likely secrets");
        ok(anna.run("offer", annas.toString()));

        shell("cp -r annas closed; chmod -R go-rwx closed");
        ok(anna.run("push", folder.resolve("closed").toString(), "closed" + count));
    }

    @Test
    void a_file_of_mode_600_in_a_closed_folder_goes_only_to_chosen_readers() throws Exception {
        shell("mkdir -m 700 home; echo diary$$ > home/diary; echo open$$ > home/open; chmod 600 home/diary");
        String diary = folder.resolve("home/diary").toString();

        assertThat(failed(anna.run("offer", folder.resolve("home/open").toString(), diary)))
                .contains("--allow " + diary);
        assertThat(anna.run("shares").out()).doesNotContain("home/open");
        assertThat(failed(anna.run("push", diary))).contains("--readers");
        assertThat(failed(anna.run("push", folder.resolve("home").toString()))).contains("--allow diary");
        ok(anna.run("offer", diary, "--readers", "ben"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sync --dry-run", "seed", "link --share --start-gateway", "push --watch", "push --readers ben"})
    void a_key_stops_every_command_before_it_takes_a_name(String command) throws Exception {
        Path fresh = Files.createDirectory(folder.resolve("fresh" + count));
        Files.writeString(fresh.resolve("deploy"), KEY);

        assertThat(failed(run(anna, new String[] {fresh.toString()}, command.split(" "))))
                .contains("likely secrets", "--allow ");

        assertThat(anna.run("readers", "anna/fresh" + count).status()).isNotZero();
        assertThat(anna.run("shares").out()).doesNotContain("fresh" + count);
    }

    @Test
    void a_sync_keeps_back_what_the_review_finds_and_publishes_the_rest() throws Exception {
        shell(
                "cd annas; mkdir -p patients/smith secrets; echo names > patients/smith/list; echo 1 > secrets/a; echo 2 > run.log");
        ok(push(anna, annas, "--exclude", "patients/", "--exclude", "*.log", "--exclude", "secrets/"));
        shell(
                "cd annas; mv patients cohort; mv secrets ../secrets; mkdir interviews; echo 3 > interviews/a; echo intervews/ > .fileswarmignore");
        Files.writeString(annas.resolve("deploy"), KEY);
        String synced = "anna/synced" + count;

        assertThat(anna.run("sync", annas.toString(), synced).err())
                .contains(
                        "\"cohort\", \"run.log\", which an earlier push has left out",
                        "\"interviews\", which a line of .fileswarmignore misses by one letter",
                        "\"deploy\", which may be secret");
        assertThat(anna.run("ls", synced).out())
                .contains("plan")
                .doesNotContain("cohort", "run.log", "interviews", "deploy");

        assertThat(failed(anna.run("push", annas.toString(), synced, "--allow", "cohort")))
                .contains("deploy")
                .doesNotContain("\"cohort\"");
        assertThat(anna.run("ls", synced).out()).contains("cohort").doesNotContain("run.log");
        ok(anna.run("withdraw", annas.toString()));
    }

    @Test
    void a_merge_publishes_a_secret_only_if_that_is_allowed() throws Exception {
        Path own = Files.createDirectory(folder.resolve("own"));
        Files.writeString(own.resolve(".env"), "PASSWORD=1");
        ok(push(anna, annas, "--readers", "ben"));

        assertThat(failed(ben.run("sync", own.toString(), artifact, "--dry-run")))
                .contains("--allow .env");
        assertThat(own.toFile().list()).containsExactly(".env");
        assertThat(ben.run("sync", own.toString(), artifact, "--keep-both").err())
                .contains("--allow .env");
        assertThat(files()).doesNotContain(".env");

        ok(ben.run("sync", own.toString(), artifact, "--allow", ".env"));
        assertThat(files()).contains(".env", "plan");
        ok(ben.run("withdraw", own.toString()));
    }

    @Test
    void one_copied_file_of_a_private_artifact_is_known_and_its_licence_is_not() throws Exception {
        shell(
                "mkdir hr; cd hr; echo the salaries of the year $$ > pay; echo all rights are reserved > LICENSE; seq 9999 > rest");
        String secret = "ben/hr" + count;
        ok(ben.run("push", folder.resolve("hr").toString(), secret, "--readers", "anna"));
        ok(anna.run("get", secret, "-o", folder.resolve("got").toString()));

        shell("cp got/LICENSE annas");
        ok(push(anna, annas));
        shell("cp got/pay annas/copy; cp got/pay loose; seq 5555 > annas/more");
        assertThat(failed(push(anna, annas, "--json"))).contains("private-files", secret, "--allow copy");
        for (String path : new String[] {"loose", "got/pay", "got"})
            assertThat(failed(anna.run("offer", folder.resolve(path).toString())))
                    .contains("private " + secret);

        ok(anna.run("offer", folder.resolve("loose").toString(), "--allow", "private"));
    }

    @Test
    void a_word_that_a_private_artifact_has_too_is_no_evidence() throws Exception {
        shell("mkdir state; echo paused > state/mode; echo paused > annas/mode; echo paused > loose");
        ok(anna.run("push", folder.resolve("state").toString(), "state" + count, "--readers", "ben"));

        ok(push(anna, annas));
        ok(anna.run("offer", folder.resolve("loose").toString()));
    }

    @Test
    void a_model_goes_live_only_when_it_is_whole() throws Exception {
        Files.writeString(annas.resolve("model-00001-of-00003.safetensors"), "x");
        Path cut = Files.writeString(annas.resolve("model-00002-of-00003.safetensors"), "@\0\0\0\0\0\0\0{");

        assertThat(failed(push(anna, annas)))
                .contains("look incomplete: model-00002", "missing: model-00003")
                .containsOnlyOnce("has finished");
        assertThat(failed(anna.run("offer", cut.toString()))).contains("look incomplete");
        assertThat(failed(anna.run("offer", cut.toString(), "--readers", "ben")))
                .contains("look incomplete");
        assertThat(latest()).isEqualTo(1);

        // An allowance ends when the model is whole.
        ok(push(anna, annas, "--allow", "incomplete"));
        ok(push(anna, annas));
        shell("cd annas; echo y | tee model-00002-of-00003.safetensors > model-00003-of-00003.safetensors");
        ok(push(anna, annas));
        shell("rm annas/model-00003-*");
        failed(push(anna, annas));
    }

    @Test
    void members_are_invited_to_a_public_folder_only_once_it_is_private_or_that_is_allowed() throws Exception {
        String[] sync = {"sync", annas.toString(), artifact, "--with", "ben"};
        assertThat(failed(anna.run(sync))).contains("is public", "readers " + artifact + " add ben", "--allow public");
        assertThat(failed(run(anna, new String[] {"--dry-run"}, sync))).contains("is public", "--allow public");
        ok(run(anna, new String[] {"--dry-run", "--allow", "public"}, sync));
        assertThat(anna.run("status").toString()).doesNotContain("syncing " + annas);
        ok(run(anna, new String[] {"--allow", "public"}, sync));
        ok(anna.run("withdraw", annas.toString()));

        ok(anna.run("readers", artifact, "add", "ben"));

        assertThat(ok(anna.run(sync))).doesNotContain("is public");
        ok(anna.run("withdraw", annas.toString()));
    }

    @Test
    void a_machines_name_is_allowed_for_one_source_and_a_folder_without_records_needs_no_option() throws Exception {
        shell("echo first > r1.pdf; echo second > r2.pdf; mkdir build; echo built > build/app");
        String first = folder.resolve("r1.pdf").toString();
        String build = folder.resolve("build").toString();
        ok(anna.run("push", first, "ben", "--allow", "name"));
        ok(anna.run("push", first, "ben"));

        assertThat(failed(anna.run("push", folder.resolve("r2.pdf").toString(), "ben")))
                .contains("looks like a recipient", "--readers ben");
        assertThat(failed(anna.run("push", build, "ben"))).contains("looks like a recipient");

        Files.delete(Path.of(first)); // like a fresh home, this one now knows no copy of the artifact
        ok(anna.run("push", build, "ben"));
    }

    @Test
    void a_left_out_path_is_known_by_itself_and_in_a_copy_of_its_folder() throws Exception {
        shell("cd annas; mkdir patients; echo names > patients/list");
        ok(push(anna, annas, "--exclude", "patients/"));
        String patients = annas.resolve("patients").toString();
        shell("cp -a annas copy");

        assertThat(failed(anna.run("push", patients, "part" + count))).contains("left out " + patients);
        assertThat(failed(anna.run("offer", patients + "/list"))).contains("left out " + patients + "/list");
        assertThat(failed(push(anna, folder.resolve("copy")))).contains("--allow patients/list");
        assertThat(failed(push(anna, folder.resolve("copy"), "--dry-run"))).contains("--allow patients/list");
        assertThat(files()).doesNotContain("patients");

        ok(push(anna, folder.resolve("copy"), "--exclude", "patients/"));
        ok(anna.run("push", patients, "part" + count, "--allow", patients));
        shell("echo more > annas/patients/next");
        ok(anna.run("push", patients, "part" + count));
        ok(anna.run("offer", patients + "/list", "--readers", "ben", "--allow", "public"));
    }

    @Test
    void a_reader_is_advised_to_name_readers_for_private_files() throws Exception {
        shell("mkdir priv; echo the private data of $$ > priv/data");
        String secret = "anna/priv" + count;
        String got = folder.resolve("got").toString();
        ok(anna.run("push", folder.resolve("priv").toString(), secret, "--readers", "ben"));
        ok(ben.run("get", secret, "-o", got));

        assertThat(failed(ben.run("push", got, "mine"))).contains("push " + got + " mine", "--readers LIST");
        assertThat(failed(ben.run("offer", got + "/data")))
                .contains("--readers")
                .doesNotContain("ARTIFACT");

        ok(ben.run("push", got, "mine", "--readers", "anna"));
    }

    @Test
    void a_folder_with_a_gap_in_its_shards_is_not_offered() throws Exception {
        shell("mkdir gap; cd gap; echo one > gap-00001-of-00003.bin; echo three > gap-00003-of-00003.bin");
        String gap = folder.resolve("gap").toString();

        assertThat(failed(anna.run("offer", gap))).contains("shards are missing", "gap-00002-of-00003.bin");
        assertThat(anna.run("shares").out()).doesNotContain("gap-00001");

        shell("echo two > gap/gap-00002-of-00003.bin");
        ok(anna.run("offer", gap));

        shell("echo changed > gap/gap-00002-of-00003.bin");
        ok(anna.run("offer", gap));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--verbose", "--readers=ben"})
    void shards_that_are_named_one_by_one_are_offered_only_without_a_gap(String option) throws Exception {
        String stem = folder.resolve("m" + count).toString();
        String[] offer = {"offer", stem + "-00001-of-00003.bin", stem + "-00003-of-00003.bin", option};
        Files.writeString(Path.of(offer[1]), "one");
        Files.writeString(Path.of(offer[2]), "three");

        assertThat(failed(anna.run(offer))).contains("shards are missing", "-00002-of-00003.bin");
        assertThat(anna.run("shares").out()).doesNotContain("m" + count + "-00001");

        Files.writeString(Path.of(stem + "-00002-of-00003.bin"), "two");
        ok(anna.run(offer));
    }

    @Test
    void an_answer_follows_its_folder_to_a_new_name() throws Exception {
        Files.writeString(annas.resolve(".env"), "PASSWORD=1");
        ok(push(anna, annas, "--allow", ".env"));

        shell("mv annas moved");
        ok(push(anna, folder.resolve("moved")));
        shell("mv moved again; echo PASSWORD=22 > again/.env");
        ok(push(anna, folder.resolve("again")));

        shell("echo PASSWORD=3 > again/train/.env");
        assertThat(failed(push(anna, folder.resolve("again")))).contains("likely secrets: train/.env");
    }
}
