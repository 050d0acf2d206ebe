package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import mockwebserver3.MockWebServer;
import mockwebserver3.QueueDispatcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushes and updates neither leak nor lose files, and say what is true. */
@Tag("slow")
@Tag("artifacts")
class PushRulesTest extends TwoWritersFixture {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rm .fileswarmignore",
                "echo other > .fileswarmignore",
                "mv test moved",
                "mv test/pay train",
                "echo '!pay' > test/.fileswarmignore"
            })
    void what_was_left_out_is_published_only_once_it_is_allowed(String change) throws Exception {
        shell("cd annas; echo /test/pay > .fileswarmignore; echo figures > test/pay");
        ok(push(anna, annas));
        shell("cd annas; " + change);

        assertThat(failed(push(annaTyping("n"), annas))).contains("/pay", "Push anyway?");
        assertThat(failed(push(anna, annas, "--dry-run"))).contains("nothing was pushed", "/pay");
        assertThat(failed(push(anna, annas))).containsPattern("--allow \\w+/pay");
        ok(push(anna, annas, "--allow", "excluded"));
        assertThat(ok(push(anna, annas))).doesNotContain("warning");
    }

    @Test
    void a_left_out_file_is_known_when_it_returns_after_a_push() throws Exception {
        ok(push(anna, annas, "--exclude", "test/a"));
        shell("mv annas/test away");
        ok(push(anna, annas, "--exclude", "test/a"));
        shell("mv away annas/back");

        assertThat(failed(push(anna, annas, "--exclude", "test/a")))
                .contains("--allow back/a")
                .doesNotContain("back/b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_watch_holds_for_a_subscription_of_a_private_or_its_own_artifact(boolean isPrivate) throws Exception {
        String subscribed = isPrivate ? pushPrivately() : artifact;
        Files.writeString(annas.resolve(".fileswarmignore"), ".fileswarm/");
        ok(push(anna, annas, "--watch"));
        ok(anna.run(
                "subscribe",
                subscribed + ":v1",
                "--into",
                annas.resolve("in").toString(),
                "--wait",
                "--timeout",
                "20"));

        await().untilAsserted(() -> assertThat(anna.run("status").toString())
                .contains("\"in\" is subscribed to " + (isPrivate ? "the private " : "") + subscribed));
        assertThat(anna.run("ls", artifact).out()).doesNotContain("versions/v");
        ok(anna.run("withdraw", artifact));
        ok(anna.run("unsubscribe", subscribed + ":v1"));
    }

    private String pushPrivately() throws IOException {
        String name = "ben/secret" + count;
        Path secret = new TestTree().file("list", name).writeFolder(folder.resolve("secret"));
        ok(ben.run("push", secret.toString(), name, "--readers", "anna"));
        return name;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void private_bytes_from_a_pipe_or_a_subscription_are_named(boolean isPiped) throws Exception {
        String secret = pushPrivately();
        if (isPiped) {
            Files.writeString(
                    annas.resolve("copy"),
                    anna.run("get", secret + "/list", "-o", "-").out());
        } else {
            ok(anna.run(
                    "subscribe",
                    secret + ":v1",
                    "--into",
                    folder.resolve("in").toString(),
                    "--wait",
                    "--timeout",
                    "20"));
            shell("cat in/current/list > annas/copy");
        }

        assertThat(failed(push(anna, annas))).contains("private " + secret, "--allow copy");
    }

    @Test
    void a_push_that_the_tracker_refuses_and_a_failed_import_add_no_reader() throws Exception {
        homes.online("carla");
        ok(push(anna, annas, "--readers", "ben"));
        Files.writeString(annas.resolve("plan"), "second");
        homes.tracker()
                .intercept(request -> request.getMethod().equals("POST")
                                && request.getTarget().endsWith("/versions")
                        ? FakeTracker.problem(403, "not-allowed", "Refused.")
                        : null);
        try {
            failed(push(anna, annas, "--readers", "ben,carla"));
        } finally {
            homes.tracker().away(false);
        }
        try (MockWebServer bucket = new MockWebServer()) {
            bucket.start();
            QueueDispatcher notFound = new QueueDispatcher();
            notFound.setFailFast(true);
            bucket.setDispatcher(notFound);
            failed(anna.with("AWS_ENDPOINT_URL", "http://127.0.0.1:" + bucket.getPort())
                    .with("AWS_REGION", "us-east-1")
                    .with("AWS_EC2_METADATA_DISABLED", "true")
                    .run("import", "s3://typo/", artifact, "--no-sign-request", "--readers", "carla"));
            assertThat(bucket.getRequestCount()).isPositive();
        }

        assertThat(anna.run("readers", artifact, "--json").out())
                .contains("\"name\":\"ben\"")
                .doesNotContain("carla");
        ok(push(anna, annas, "--readers", "carla"));
        assertThat(anna.run("readers", artifact, "--json").out())
                .contains("\"name\":\"carla\"")
                .doesNotContain("\"name\":\"ben\"");
    }

    @Test
    void a_private_file_is_followed_on_a_volume_without_birth_times() throws Exception {
        try (FuseVolume volume = FuseVolume.withFixedModes(folder, "0644")) {
            Path pay = Files.writeString(volume.root().resolve("pay.txt"), "figures");
            ok(anna.run("offer", pay.toString(), "--readers", "ben"));
            Path renamed = Files.move(Files.writeString(pay, "other figures"), pay.resolveSibling("wages.txt"));

            assertThat(failed(anna.run("push", renamed.toString()))).contains("private anna/pay.txt");
        }
    }

    @Test
    void both_forms_of_an_accent_match_and_the_exact_one_wins() throws IOException {
        String composed = "Gehälter";
        String decomposed = Normalizer.normalize(composed, Normalizer.Form.NFD);
        Files.writeString(Files.createDirectory(annas.resolve(decomposed)).resolve("x"), "decomposed");
        assertThat(push(anna, annas, "--exclude", composed + "/", "--dry-run").out())
                .doesNotContain(decomposed);
        ok(push(anna, annas));
        ok(ben.run(
                "get",
                artifact + "/" + composed + "/x",
                "-o",
                folder.resolve("x").toString()));
        assertThat(folder.resolve("x")).hasContent("decomposed");

        Files.writeString(Files.createDirectory(annas.resolve(composed)).resolve("x"), "composed");
        ok(push(anna, annas, "--allow", "collision"));
        assertThat(ben.run("get", artifact + "/" + composed + "/x", "-o", "-").out())
                .isEqualTo("composed");
        assertThat(push(anna, annas, "--exclude", composed, "--exclude", "!" + decomposed, "--dry-run")
                        .out())
                .contains(decomposed)
                .doesNotContain(composed);
    }

    @ParameterizedTest
    @CsvSource({
        "1, rm -r annas; cp -r backup annas",
        "2, mv annas old; mv backup annas",
        "5, rm -r annas; cp -a backup annas",
        "1, rm -r annas/*; cp -r backup/* annas",
        "1, cp -a backup/. annas",
        "1, rm annas/chapter0; cp -p backup/plan annas"
    })
    void a_restored_backup_is_not_current_and_an_update_completes_it(int updates, String restore) throws Exception {
        shell("cp -a annas backup");
        for (int number = 0; number < updates; number++) {
            Files.writeString(bens.resolve("chapter" + number), "by ben");
            if (number == updates - 1) benPushesPlan();
            else ok(push(ben, bens));
            ok(get(anna, annas));
        }
        shell(restore + "; echo mine > annas/new");

        assertThat(failed(push(anna, annas, "--if-current", "--json")))
                .contains("not-current", Files.exists(annas.resolve("chapter0")) ? "plan" : "chapter0");
        if (updates == 5) Files.delete(annas.resolve("plan")); // the record no longer knows its former text
        ok(get(anna, annas));
        ok(push(anna, annas, "--if-current"));
        ok(get(ben, bens));
        assertThat(describe(bens)).containsKeys("chapter0", "new").isEqualTo(describe(annas));
        assertThat(bens.resolve("plan")).hasContent("by ben");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rm annas/plan",
                "printf plan > annas/plan",
                "cp -r annas copy; rm -r annas; mv copy annas; rm annas/test/a"
            })
    void a_deliberate_edit_is_not_taken_for_a_backup(String edit) throws Exception {
        benPushesPlan();
        ok(get(anna, annas));
        shell(edit);

        assertThat(ok(push(anna, annas, "--if-current"))).doesNotContain("warning");
    }

    @Test
    void ignoring_a_colleagues_files_is_named_and_ignoring_ones_own_is_not() throws IOException {
        Files.writeString(bens.resolve("run.log"), "by ben");
        benPushesPlan();
        Files.writeString(bens.resolve(".fileswarmignore"), "*.log");
        assertThat(ok(push(ben, bens))).doesNotContain("warning");
        Files.writeString(bens.resolve(".fileswarmignore"), "*.log\ntrain/");

        assertThat(failed(push(ben, bens))).contains("anna has pushed: \"train/c\", \"train/d\"");
        ok(push(ben, bens, "--allow", "deletion"));
        assertThat(failed(get(anna, annas))).contains("train/c");
    }

    @Test
    void a_file_that_is_open_for_writing_or_has_a_log_is_a_conflict() throws Exception {
        benPushesPlan();
        Process writer = new ProcessBuilder("cat")
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(annas.resolve("plan").toFile()))
                .start();
        try {
            assertThat(failed(get(anna, annas))).contains("open for writing", "\"plan\"");
        } finally {
            writer.destroyForcibly().waitFor();
        }
        Path log = Files.writeString(annas.resolve("plan-wal"), "a transaction");
        failed(get(anna, annas));
        assertThat(annas.resolve("plan")).hasContent("plan");
        Files.delete(log);
        ok(get(anna, annas));
    }

    @Test
    void a_dry_run_lists_what_a_watch_would_push() throws Exception {
        shell("touch annas/.plan.swp annas/movie.part; cp -r annas unknown");
        for (Path path : List.of(annas, folder.resolve("unknown")))
            assertThat(push(anna, path, "--watch", "--dry-run").out())
                    .contains("plan")
                    .doesNotContain(".swp", ".part");
        ok(push(anna, annas, "--watch", "--exclude", "test"));

        assertThat(push(anna, annas, "--dry-run").out()).contains("train").doesNotContain("test", ".swp");
        homes.stop(anna);
        String withoutAgent = push(anna, annas, "--dry-run").out();
        homes.start(anna, "anna");
        assertThat(withoutAgent).contains("train").doesNotContain("test", ".swp");
        ok(anna.run("withdraw", artifact));
    }

    @Test
    void withdraw_names_what_is_still_served() {
        String file = annas.resolve("plan").toString();
        assertThat(failed(anna.run("withdraw", file)))
                .contains("served as part of " + artifact)
                .doesNotContain("not shared");
        ok(anna.run("offer", file));
        assertThat(failed(anna.run("withdraw", file))).contains("served as part of " + artifact);
        assertThat(anna.run("shares").out()).doesNotContain("offered");

        ok(push(anna, annas, "--watch", "--snapshot"));
        assertThat(failed(anna.run("withdraw", annas.toString())))
                .contains("still served from a snapshot", "withdraw " + artifact);
        assertThat(ok(anna.run("withdraw", artifact))).doesNotContain("still served");
    }

    @Test
    void a_private_offer_says_that_its_file_is_public_already() {
        Ran ran = annaTyping("y").run("offer", annas.resolve("plan").toString(), "--readers", "ben");

        assertThat(ok(ran)).contains("public already", artifact);
        assertThat(ran.out()).doesNotContain("only to");
        assertThat(ok(anna.run(
                        "push",
                        annas.resolve("train").toString(),
                        "part" + count,
                        "--readers",
                        "ben",
                        "--allow",
                        "public")))
                .contains("public already");
    }

    @Test
    void a_second_path_after_exclude_is_not_silently_the_name() {
        String[] line = {"push", annas.toString(), "--exclude", "test", "train"};

        assertThat(failed(annaTyping("n").run(line))).contains("Push anyway?", "--exclude train");
        assertThat(ok(run(anna, new String[] {"--dry-run"}, line))).contains("train is taken as the artifact's name");
        assertThat(failed(anna.run(line))).contains("train is taken as the artifact's name");
        ok(run(anna, new String[] {"--allow", "name"}, line));
        assertThat(ok(anna.run(line))).doesNotContain("is taken as");
        assertThat(ok(anna.run("push", annas.toString(), "plan", "--exclude", "test")))
                .doesNotContain("is taken as");
    }

    @Test
    void the_state_of_a_subscribed_folder_is_left_out() throws Exception {
        String other = "ben/open" + count;
        ok(ben.run("push", bens.toString(), other));
        ok(anna.run("subscribe", other + ":v1", "--into", annas.resolve("in").toString(), "--wait", "--timeout", "20"));
        shell("mkdir annas/test/.fileswarm; touch annas/test/.fileswarm/mine");

        assertThat(push(anna, annas, "--dry-run").out())
                .contains("in/versions/v1/plan", "test/.fileswarm/mine")
                .doesNotContain("in/.fileswarm");
        ok(anna.run("unsubscribe", other + ":v1"));
    }

    @Test
    void an_interrupted_push_says_that_it_is_published() throws Exception {
        ok(push(anna, annas, "--readers", "ben"));
        Files.writeString(annas.resolve("plan"), "second");
        long former = latest();
        CompletableFuture<Boolean> isOver = new CompletableFuture<>();
        // The agent sets the readers of a private artifact after the version.
        homes.tracker().intercept(request -> {
            if (request.getMethod().equals("PUT") && request.getTarget().endsWith("/readers")) isOver.join();
            return null;
        });
        PushRequest request = PushRequest.of(annas, PushTarget.parse(artifact))
                .readers(List.of("ben"))
                .build();
        TreesService trees = new LocalApiClient(LocalApiAddress.read(HomeFile.AGENT_ADDRESS.in(anna.home()))
                        .orElseThrow())
                .agent()
                .trees();
        Thread command = Thread.currentThread();
        try {
            assertThatThrownBy(() -> PushQuestion.pushUntilInterrupted(
                            trees,
                            request,
                            event -> {
                                if (event instanceof AgentEvent.Published) command.interrupt();
                            },
                            /* isJob= */ false))
                    .hasMessage("interrupted, but " + artifact + ":v" + (former + 1) + " is already published");
        } finally {
            isOver.complete(true);
            homes.tracker().away(false);
        }
    }

    @Test
    void a_backup_from_between_two_updates_of_one_file_is_no_conflict() throws Exception {
        for (String text : List.of("second", "third", "fourth")) {
            shell("rm -rf backup; cp -a annas backup; echo " + text + " > parent/bens/plan");
            ok(push(ben, bens));
            ok(get(anna, annas));
        }
        shell("rm -r annas; mv backup annas");

        ok(get(anna, annas));
        assertThat(annas.resolve("plan")).hasContent("fourth");
    }
}
