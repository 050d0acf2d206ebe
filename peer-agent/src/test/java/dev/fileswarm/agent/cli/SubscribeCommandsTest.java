package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("rollouts")
class SubscribeCommandsTest {
    @TempDir
    Path folder;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private Path into;

    @BeforeEach
    void startPublisher() throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        Files.writeString(Files.createDirectory(folder.resolve("anna/app")).resolve("name"), "one");
        AgentHomes.succeed(anna, "push", "app");
        homes.tracker().assignments.release("anna/app");
        into = folder.resolve("ben/srv");
    }

    @AfterEach
    void stopAgents() throws InterruptedException {
        homes.stop();
    }

    @Test
    void subscribe_waits_until_the_version_is_live() throws IOException {
        CommandLineRunner ben = homes.online("ben");

        assertThat(ben.run("subscribe", "anna/app", "--into", "srv", "--wait").out())
                .contains("anna/app:v1 is live in " + into + "/current");
        assertThat(into.resolve("current/name")).hasContent("one");
        assertThat(ben.run("subscriptions").out()).containsPattern("anna/app +live +v1 +" + into);

        assertThat(ben.run("unsubscribe", "srv").out()).contains("unsubscribed from anna/app");
        assertThat(ben.run("subscriptions").out()).contains("no subscriptions");
        assertThat(ben.run("unsubscribe", "anna/app").status()).isEqualTo(3);
    }

    @Test
    void unsubscribe_needs_no_running_agent() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        AgentHomes.succeed(ben, "subscribe", "anna/app", "--into", "srv", "--wait");
        homes.stop(ben);

        assertThat(ben.run("unsubscribe", "srv").out()).contains("unsubscribed from anna/app");

        assertThat(ben.run("subscriptions").out()).contains("no subscriptions");
        assertThat(into.resolve("current/name")).hasContent("one");
    }

    @Test
    void subscribing_again_deletes_no_versions_unasked() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        AgentHomes.succeed(ben, "subscribe", "anna/later", "--into=srv", "--archive", "--keep=20");

        assertThat(ben.run("subscribe", "anna/later", "--into=srv", "--archive", "--json")
                        .out())
                .contains("\"keep\":20");
        var live = ben.run("subscribe", "anna/later", "--into=srv");
        assertThat(live.status()).isEqualTo(1);
        assertThat(live.err()).contains("--archive", "unsubscribe");
        assertThat(ben.run("subscribe", "anna/later", "--into=srv", "--archive", "--keep=2", "--json")
                        .out())
                .containsPattern("\"keep\":2\\b");
    }

    @Test
    void subscribing_again_keeps_the_hook_and_the_check_until_they_are_dropped() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        AgentHomes.succeed(
                ben,
                "subscribe",
                "anna/later",
                "--into=srv",
                "--on-update=echo load",
                "--hook-timeout=7s",
                "--check=ls -d .");

        var again = ben.run("subscribe", "anna/later:stable", "--into=srv", "--json");
        assertThat(again.out()).contains("echo load", "ls -d .");
        assertThat(ben.home().resolve("subscriptions.json")).content().containsPattern("hookTimeoutSeconds\\W+7\\b");
        assertThat(ben.run("subscribe", "anna/later", "--into=srv", "--no-hook", "--json")
                        .out())
                .contains("ls -d .")
                .doesNotContain("echo load");
        assertThat(ben.run("subscribe", "anna/later", "--into=srv", "--no-check", "--on-update=echo new", "--json")
                        .out())
                .contains("echo new")
                .doesNotContain("ls -d .");
        assertThat(ben.run("subscribe", "anna/later", "--into=srv", "--no-hook", "--on-update=true")
                        .status())
                .isEqualTo(2);
    }

    @Test
    void subscribing_again_keeps_the_limits_and_patterns_until_a_reset() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        Path stored = ben.home().resolve("subscriptions.json");
        String first = "subscribe anna/later --into=srv --attachable --max-size=4KiB --no-hard-links --include=train";
        AgentHomes.succeed(ben, (first + " --exclude=raw --on-update=reload --keep=3").split(" "));

        var again = ben.run("subscribe", "anna/later:stable", "--into=srv", "--exclude=cache");

        assertThat(again.err()).contains("former --attachable, --max-size, --no-hard-links, patterns; --reset");
        assertThat(stored)
                .content()
                .contains("attachable", "4096", "noHardLinks", "train", "cache", "reload")
                .doesNotContain("\"raw\"");

        AgentHomes.succeed(ben, "subscribe", "anna/later", "--into=srv", "--reset", "--include=test");

        assertThat(stored)
                .content()
                .contains("\"test\"")
                .containsPattern("keep\\W+3\\b")
                .doesNotContainPattern("maxBytes\\W+4096")
                .doesNotContain("attachable", "noHardLinks", "train", "cache", "reload");
    }

    @Test
    void patterns_come_from_options_or_settings_and_are_listed() throws IOException {
        Files.writeString(folder.resolve("anna/app/big.bin"), "left out");
        AgentHomes.succeed(anna, "push", "app");
        homes.tracker().assignments.release("anna/app");
        CommandLineRunner ben = homes.online("ben");

        AgentHomes.succeed(ben, "subscribe", "anna/app", "--into=srv", "--exclude=*.bin", "--wait");
        assertThat(into.resolve("current").toFile().list()).containsExactly("name");
        assertThat(ben.run("subscriptions").err()).contains("only a part of anna/app: --exclude '*.bin'");
        AgentHomes.succeed(ben, "verify", "srv/current", "anna/app", "--exclude=*.bin");
        assertThat(ben.run("verify", "srv/current", "anna/app").status()).isEqualTo(6);
        assertThat(ben.run("subscribe", "anna/app", "--into=all", "--archive", "--include=a")
                        .err())
                .contains("an archive keeps complete copies");
        assertThat(ben.run("subscribe", "anna/app", "--into=srv", "--include=[").status())
                .isEqualTo(2);

        CommandLineRunner carla = homes.registered("carla");
        Path config = carla.home().resolve("config.toml");
        String table = "[[subscription]]\nartifact = 'anna/app'\ninto = '~/srv'\n";
        Files.writeString(config, table + "include = ['a', 'b/']\nexclude = 'c'\n");
        assertThat(carla.run("subscriptions", "--json").out())
                .contains("\"include\":[\"a\",\"b/\"],\"exclude\":[\"c\"]");
        Files.writeString(config, table + "include = [1]\n");
        assertThat(carla.run("subscriptions").err()).contains("must be a list of patterns");
    }

    @Test
    void options_that_would_be_ignored_with_or_without_foreground_are_refused() {
        assertThat(anna.run("subscribe", "anna/app", "--into=srv", "--ready-port=0")
                        .err())
                .contains("--ready-port needs --foreground");
        assertThat(anna.run("subscribe", "anna/app", "--into=srv", "--foreground", "--wait")
                        .err())
                .contains("cannot be combined");
        assertThat(anna.run("subscribe", "anna/app", "--into=srv", "--foreground", "--ready-port=65536")
                        .err())
                .contains("invalid value");
    }

    @Test
    void a_foreground_subscription_says_that_it_waits_for_a_first_version() throws Exception {
        assertThat(errorsInForeground("anna/app:beta", err -> err.contains("waiting")))
                .contains("waiting for a version of anna/app:beta: nothing has been pushed to this tag");
    }

    @Test
    void a_foreground_subscription_to_a_mistyped_name_suggests_the_right_one() throws Exception {
        assertThat(errorsInForeground("anna/apq", err -> err.contains("waiting")))
                .contains("did you mean", "anna/app");
    }

    @Test
    void a_foreground_subscription_with_a_version_does_not_say_that_it_waits() throws Exception {
        assertThat(errorsInForeground("anna/app", _ -> Files.exists(into.resolve("current/name"))))
                .doesNotContain("waiting for a version");
    }

    /** Subscribes until the condition holds, and returns the command's standard error. */
    private String errorsInForeground(String reference, Predicate<String> isDone) throws Exception {
        CommandLineRunner ben = homes.registered("ben");
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Thread agent = Thread.startVirtualThread(() -> Main.run(
                ben.surroundings(new ByteArrayOutputStream(), err),
                List.of("subscribe", reference, "--into=srv", "--foreground")));
        try {
            await().until(() -> isDone.test(err.toString(StandardCharsets.UTF_8)));
        } finally {
            ben.run("stop");
            agent.join();
        }
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void waiting_fails_with_the_hooks_output_or_on_the_timeout() throws IOException {
        CommandLineRunner ben = homes.online("ben");

        var failed =
                ben.run("subscribe", "anna/app", "--into", "srv", "--wait", "--on-update", "echo no such unit; false");
        assertThat(failed.status()).isEqualTo(1);
        assertThat(failed.err()).contains("the hook exited with status 1: no such unit");
        assertThat(ben.run("status").err()).contains("the subscription to anna/app has failed", "no such unit");

        var late = ben.run("subscribe", "anna/app:beta", "--into", "beta", "--wait", "--timeout", "0");
        assertThat(late.status()).isEqualTo(1);
        assertThat(late.err()).contains("timed out", "nothing has been pushed to this tag");
    }

    @Test
    void a_first_push_under_the_name_of_another_owners_artifact_says_so() throws IOException {
        CommandLineRunner ben = homes.online("ben");

        assertThat(ben.run("push", folder.resolve("anna/app").toString()).err())
                .contains("ben/app is a new artifact; a writer of anna/app");
        assertThat(ben.run(
                                "push",
                                folder.resolve("anna/app").toString(),
                                "anna/app",
                                "--home",
                                ben.home().toString())
                        .err())
                .contains("ask anna to run: fileswarm writers app add ben");
    }

    @Test
    void mistakes_are_explained_and_change_nothing() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        Files.createDirectories(folder.resolve("ben/taken/current"));
        AgentHomes.succeed(ben, "subscribe", "anna/app", "--into", "srv", "--wait");

        Map.of(
                        "anna/app",
                        "missing option --into DIR",
                        "app --into x",
                        "does not name an owner",
                        "anna/*:v1 --into x",
                        "is a fixed version",
                        "anna/app --into x --keep 0",
                        "at least 1 version",
                        "anna/app --into x --timeout 5",
                        "--timeout needs --wait",
                        "nobody/app --into x",
                        "unknown-peer",
                        "anna/app --into x",
                        "already keeps anna/app in " + into,
                        "anna/other --into srv",
                        "already keeps anna/app",
                        "anna/other --into taken",
                        "Fileswarm did not create it")
                .forEach((words, message) -> {
                    var ran = ben.run(("subscribe " + words).split(" "));
                    assertThat(ran.status()).as(words).isNotZero();
                    assertThat(ran.err()).as(words).contains(message);
                });
        assertThat(folder.resolve("ben/x")).doesNotExist();
        assertThat(ben.run("subscriptions", "--json").out()).contains("\"count\":1");
    }

    @Test
    void a_subscription_in_the_settings_is_followed_and_survives_other_commands() throws IOException {
        CommandLineRunner ben = homes.registered("ben");
        configure(
                ben,
                "[[subscription]]\nartifact = \"anna/app\"\ninto = \"~/srv\"\nkeep = 3\nmax-size = \"1G\"\non-update = 'touch ../ran'\n");
        AgentHomes.succeed(ben, "setdir", folder.toString());
        assertThat(ben.run("subscriptions").err()).contains("the agent is not running");

        homes.start(ben, "ben");

        await().until(() -> ben.run("subscriptions", "--json").out().contains("\"state\":\"live\""));
        assertThat(folder.resolve("ben/ran")).exists();
        assertThat(ben.run("subscriptions", "--json").out())
                .contains("\"keep\":3,\"maxSize\":1073741824", "\"configured\":true");
        assertThat(ben.run("unsubscribe", "anna/app").err()).contains("is set in config.toml");
    }

    @Test
    void a_stored_subscription_that_the_settings_hide_is_named_and_not_replaced() throws IOException {
        CommandLineRunner ben = homes.registered("ben");
        Files.writeString(ben.home().resolve("subscriptions.json"), """
                {"format":1,"subscriptions":[{"reference":"anna/old","folder":"%s","keep":2,"maxBytes":null,
                "onUpdate":"./restart","hookTimeoutSeconds":300,"outsideLinks":false}]}""".formatted(into));
        configure(ben, "[[subscription]]\nartifact = \"anna/app\"\ninto = \"~/srv\"\n");
        homes.start(ben, "ben");

        assertThat(ben.run("subscriptions").err())
                .contains("anna/app in config.toml hides the stored subscription to anna/old in " + into);
        assertThat(ben.run("subscribe", "anna/old", "--into", "other").err())
                .contains("would replace the stored subscription", "unsubscribe anna/old");

        AgentHomes.succeed(ben, "unsubscribe", "anna/old");
        AgentHomes.succeed(ben, "subscribe", "anna/old", "--into", "other");
        assertThat(ben.run("subscriptions").err()).doesNotContain("hides");
    }

    @Test
    void subscriptions_and_doctor_name_what_retention_has_left() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        AgentHomes.succeed(ben, "subscribe", "anna/app", "--into", "srv", "--keep", "1", "--wait");
        Files.writeString(into.resolve("current/notes"), "mine");
        Files.writeString(folder.resolve("anna/app/name"), "two");
        AgentHomes.succeed(anna, "push", "app");
        homes.tracker().assignments.release("anna/app");

        Path left = into.resolve("versions/v1");
        await().until(() -> ben.run("subscriptions").err().contains("kept " + left + " (4 B"));
        assertThat(ben.run("subscriptions", "--json").out())
                .contains("\"leftovers\":[{\"folder\":\"" + left + "\",\"bytes\":4,\"inUse\":false");
        assertThat(ben.run("doctor").out())
                .contains("note  subscribe  " + left + " is left over, with 4 B")
                .doesNotContain("No problems found");
    }

    @Test
    void a_mistyped_name_or_tag_gets_a_hint() throws IOException {
        CommandLineRunner ben = homes.online("ben");

        assertThat(ben.run("subscribe", "anna/apq", "--into", "a").err()).contains("did you mean anna/app?");
        assertThat(ben.run("subscribe", "anna/app:latst", "--into", "b").err()).contains("did you mean anna/app?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --run=lama-server -m current   | the command lama-server was not found
            --run=echo "open               | invalid command for --run
            --run=                         | command is empty
            --check=./app/name             | so write
            --check=../app/name            | is not executable
            --check=localhost:8080/health  | must begin with http://
            --check=htp://localhost/health | must begin with http://
            --check=http://localhost:80800 | host or port is not valid
            --check=http://localhost/a b   | illegal character
            --check-timeout=5s             | --check-timeout needs --check
            --startup-check=true           | --startup-check needs --check
            --drain=5s                     | --drain needs --run
            """)
    void a_mistyped_server_or_check_is_refused_at_once(String option, String message) {
        for (var ran : List.of(
                anna.run("subscribe", "anna/app", "--into=srv", option),
                anna.run("attach", "models", "--link=pod/current", option))) {
            assertThat(ran.status()).isEqualTo(2);
            assertThat(ran.err()).contains(message);
        }
    }

    @Test
    void a_check_is_stored_and_may_be_a_setting() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        AgentHomes.succeed(ben, "subscribe", "anna/app", "--into=srv", "--wait", "--check=test -e current/name");
        assertThat(ben.run("subscriptions", "--json").out()).contains("\"status\":\"healthy\"");
        assertThat(ben.home().resolve("subscriptions.json")).content().contains("current/name");

        CommandLineRunner carla = homes.registered("carla");
        configure(carla, "[[subscription]]\nartifact = 'anna/app'\ninto = '~/srv'\ncheck = './ask'\n");
        assertThat(carla.run("subscriptions", "--json").out()).contains("\"check\":\"./ask\"");
        configure(carla, "check-timeout = '0s'\n");
        assertThat(carla.run("subscriptions").err()).contains("at least 1 second");
    }

    @Test
    void a_mistyped_startup_check_is_refused_by_its_name() {
        for (String value : List.of(" ", "localhost:8080/health", "crul -f x", "echo 'open")) {
            for (var ran : List.of(
                    anna.run("subscribe", "anna/app", "--into=srv", "--check=true", "--startup-check", value),
                    anna.run("attach", "models", "--link=pod/current", "--check=true", "--startup-check", value))) {
                assertThat(ran.status()).isEqualTo(2);
                assertThat(ran.err()).contains("--startup-check");
            }
        }
    }

    @Test
    void a_startup_check_is_stored_and_may_be_a_setting() throws IOException {
        AgentHomes.succeed(anna, "subscribe", "anna/app", "--into=srv", "--check=true", "--startup-check=ls current");
        assertThat(anna.run("subscriptions", "--json").out()).contains("\"startupCheck\":\"ls current\"");

        CommandLineRunner ben = homes.registered("ben");
        Files.copy(anna.home().resolve("subscriptions.json"), ben.home().resolve("subscriptions.json"));
        configure(ben, "[[subscription]]\nartifact = 'anna/b'\ninto = '~/srv'\nstartup-check = './loaded'\n");
        assertThat(ben.run("subscriptions").err()).contains("\"startup-check\" needs \"check\"");
        configure(ben, "check = './ask'\n");
        assertThat(ben.run("subscriptions", "--json").out())
                .contains("\"startupCheck\":\"./loaded\"", "\"startupCheck\":\"ls current\"");
    }

    @Test
    void an_invalid_table_is_named_with_its_line() throws IOException {
        CommandLineRunner ben = homes.registered("ben");
        Path file = ben.home().resolve("config.toml");
        String valid = Files.readString(file) + "[[subscription]]\nartifact = \"anna/app\"\ninto = \"/srv/a\"\n";
        String line = "line " + (valid.lines().count() + 1);
        Map<String, String> tables = Map.of(
                "artifact = \"anna/b\"", "\"into\" is missing",
                "artifact = \"anna/b\"\ninto = \"srv\"", "absolute path",
                "artifact = \"anna/b\"\ninto = \"/srv/a/\"", "the same folder",
                "artifact = \"anna/b\"\ninto = \"/b\"\non_update = \"x\"", "did you mean \"on-update\"",
                "artifact = \"anna/b\"\ninto = \"/b\"\nlimit-up = \"1M\"", "move \"limit-up\" above",
                "artifact = \"anna/b\"\ninto = \"/b\"\nmax-size = \"big\"", "invalid size");
        for (var table : tables.entrySet()) {
            Files.writeString(file, valid + "[[subscription]]\n" + table.getKey() + "\n");
            assertThat(ben.run("subscriptions").err()).contains(line, table.getValue());
        }
    }

    private static void configure(CommandLineRunner home, String text) throws IOException {
        Files.writeString(home.home().resolve("config.toml"), text, StandardOpenOption.APPEND);
    }
}
