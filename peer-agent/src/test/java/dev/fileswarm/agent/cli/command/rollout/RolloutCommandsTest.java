package dev.fileswarm.agent.cli.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.ScriptedRollouts;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The publisher's commands, with scripted subscribers. Each test has its own artifact with v1, and a changed folder. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("rollouts")
@Order(1) // among the longest classes, so it starts first
class RolloutCommandsTest {
    private AgentHomes homes;
    private ScriptedRollouts rollouts;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private int count;
    private String name;
    private Path folder;
    private Path source;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        homes = new AgentHomes(shared);
        rollouts = homes.tracker().rollouts;
        anna = homes.onlineWithoutPushCache("anna");
        ben = homes.online("ben");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void pushFirstVersion(@TempDir Path own) throws IOException {
        name = "model%02d".formatted(count++);
        folder = own;
        source = Files.createDirectory(own.resolve("source"));
        rollouts.reset();
        Files.writeString(source.resolve("weights"), name + " 1");
        ok(anna, "push SOURCE NAME --snapshot");
        Files.writeString(source.resolve("weights"), name + " 2");
    }

    @Test
    void a_pipe_gets_a_line_for_each_change_and_offline_subscribers_are_named() {
        rollouts.play(
                Step.of("canary", "canary1 downloading", "late offline", "web staged"),
                Step.of("canary", "canary1 downloading", "late offline", "web staged"),
                Step.of("released", "canary1 live", "late offline", "web staged"),
                Step.of("released", "canary1 live", "late offline", "web live"));

        Ran ran = ok(anna, "push SOURCE NAME --canary 1 --wait");

        assertThat(ran.out().replaceFirst("(machines) .*", "$1").lines().skip(3))
                .containsExactly(
                        "canary1: downloading, 50% (canary)",
                        "late: offline",
                        "web: staged",
                        "anna/NAME:v2: canaries first, 0 of 3 live",
                        "canary1: live (canary)",
                        "anna/NAME:v2: released, 1 of 3 live",
                        "web: live",
                        "anna/NAME:v2 is live on 2 of 3 machines");
        assertThat(ran.err()).contains("offline, and to be updated on their return: late");
        assertThat(signed("latest")).isEqualTo(Map.of("canary", "1", "previous", "1"));
    }

    @Test
    void a_terminal_gets_no_get_hint_when_the_push_waits_for_subscribers() {
        rollouts.play(Step.of("released", "web live"));
        CommandLineRunner terminal = terminal();

        assertThat(ok(terminal, "push SOURCE NAME --wait").out())
                .contains("is live on")
                .doesNotContain("fileswarm get");
        assertThat(ok(terminal, "push SOURCE NAME").out()).contains("fileswarm get anna/NAME");
        assertThat(ok(anna, "push SOURCE NAME --wait").out())
                .contains("\non other machines: fileswarm get anna/NAME\n");
    }

    @Test
    void a_terminal_shows_the_step_of_a_subscriber_and_a_pipe_keeps_its_columns() {
        rollouts.play(Step.of("released", "web downloading copied 20"));
        CommandLineRunner terminal = terminal();

        assertThat(ok(terminal, "rollout status NAME").out()).containsPattern("downloading +copying +20% .*/s +0:40");
        assertThat(ok(anna, "rollout status NAME").out()).containsPattern("downloading +60% +112.0 MB/s +v1");
    }

    @Test
    void json_has_the_same_changes_and_one_result_at_the_end() {
        rollouts.play(Step.of("staging", "web downloading"), Step.of("released", "web live"));

        assertThat(ok(anna, "push SOURCE NAME --together --wait --json")
                        .out()
                        .lines()
                        .filter(line -> !line.contains("hashing")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("\"subscriber\"", "\"downloading\"", "\"bytesDone\":60"),
                        line -> assertThat(line).contains("\"rollout\"", "\"phase\":\"staging\""),
                        line -> assertThat(line).contains("\"subscriber\"", "\"state\":\"live\""),
                        line -> assertThat(line).contains("\"rollout\"", "\"status\":\"complete\""),
                        line -> assertThat(line).contains("\"result\"", "\"created\":true", "\"live\":1"));
    }

    @Test
    void require_all_waits_for_offline_subscribers_and_the_timeout_names_them() {
        rollouts.play(Step.of("released", "late offline", "web live"));

        Ran ran = fails("push SOURCE NAME --wait --require all --timeout 0.2s", "rollout-timeout");

        assertThat(ran.err()).contains("offline: late", "fileswarm rollout status anna/NAME --watch");
        ok(anna, "rollout status NAME --watch");
    }

    @Test
    void a_subscriber_that_is_online_when_the_wait_begins_counts_even_if_the_rollout_began_without_it() {
        Step joined = Step.of("released", "late waiting", "web live");
        rollouts.play(joined, joined, Step.of("released", "late offline", "web live"));

        fails("rollout status NAME --watch --timeout 0.3s", "rollout-timeout");
    }

    @Test
    void without_subscribers_it_says_how_to_subscribe_and_waits_for_the_first() {
        rollouts.play(Step.of("released"), Step.of("released", "late live"));

        Ran ran = ok(anna, "push SOURCE NAME:stable --wait");

        assertThat(ran.err()).contains("nobody subscribes to anna/NAME:stable");
        assertThat(ran.out()).containsSubsequence("fileswarm subscribe anna/NAME:stable --into DIR", "late: live");
        rollouts.play(Step.of("released"));
        fails("push SOURCE NAME --wait --timeout 0", "rollout-timeout");
    }

    @Test
    void it_says_when_the_last_subscriber_has_left() {
        rollouts.play(Step.of("released", "pod staged"), Step.of("released"), Step.of("released", "late live"));

        assertThat(ok(anna, "push SOURCE NAME --wait").err()).contains("the last subscriber has left");
    }

    @Test
    void a_failure_ends_the_wait_once_the_other_subscribers_have_finished() {
        rollouts.play(
                Step.of("released", "db failed disk full", "web downloading"),
                Step.of("released", "db failed disk full", "web live"));

        Ran ran = fails("push SOURCE NAME --wait", "rollout-failed");

        assertThat(ran.out()).contains("\"peer\":\"web\",\"state\":\"live\"");
        assertThat(ran.err()).contains("1 of 2 machines", "db: disk full", "fileswarm rollback anna/NAME");
    }

    @Test
    void a_failure_recommends_the_last_good_version() throws IOException {
        ok(anna, "push SOURCE NAME");
        long second = homes.tracker().artifacts.lastMove("anna", name, "latest").counter();
        Files.writeString(source.resolve("weights"), name + " three");
        ok(anna, "push SOURCE NAME");
        rollouts.outcome(second, "failed");
        rollouts.play(Step.of("released", "db failed hook failed"));

        assertThat(fails("rollout status NAME --watch", "rollout-failed").err()).contains("go back to v1:");
        assertThat(fails("rollback NAME --wait", "rollout-failed").err()).doesNotContain("go back");
    }

    @Test
    void a_rollback_to_a_version_that_no_online_machine_holds_does_not_wait() throws IOException {
        ok(anna, "push SOURCE NAME");
        Files.writeString(source.resolve("weights"), name + " three");
        ok(anna, "push SOURCE NAME");
        rollouts.play(Step.of("released", "db waiting"), Step.of("released", "db waiting no source is online"));

        assertThat(fails("rollback NAME --wait", "rollout-no-source").err())
                .contains("stalled on db", "no online machine holds all of v2");
    }

    @Test
    void the_history_does_not_call_a_version_good_that_was_rolled_back() {
        ok(anna, "push SOURCE NAME");
        ok(anna, "rollback NAME");

        assertThat(ok(anna, "rollout history NAME").out())
                .containsPattern("v1 +good .*\nv2 +rolled-back .*\nv1 +good ");
        assertThat(ok(anna, "rollout history NAME --json").out()).containsOnlyOnce("\"rolledBack\":true");
    }

    @ParameterizedTest
    @CsvSource({
        "push SOURCE NAME, canary, true",
        "push SOURCE NAME --strict --json, halted, true",
        "tag NAME:v1 latest, paused, true",
        "rollout start NAME:v1, rolling, true",
        "push SOURCE NAME, released, false",
        "rollout start NAME:v2, canary, false",
        "rollback NAME, canary, false"
    })
    void superseding_an_unreleased_version_warns(String command, String phase, boolean warns) throws IOException {
        ok(anna, "push SOURCE NAME --canary 1");
        Files.writeString(source.resolve("weights"), name + " three");
        rollouts.play(Step.of(phase));

        String err = ok(anna, command).err();

        assertThat(err.contains("supersedes the rollout of v2, which was not released"))
                .as(err)
                .isEqualTo(warns);
    }

    @Test
    void a_rollback_gives_holders_time_to_return_to_a_restarted_tracker() throws IOException {
        ok(anna, "push SOURCE NAME");
        Files.writeString(source.resolve("weights"), name + " three");
        ok(anna, "push SOURCE NAME");
        Step stalled = Step.of("released", "db waiting no source is online");
        rollouts.playAfterRestart(stalled, stalled, stalled, Step.of("released", "db live"));

        assertThat(ok(anna, "rollback NAME --wait").err()).doesNotContain("no online");
    }

    @Test
    void a_required_share_counts_those_online_at_the_start_and_allows_no_failure() {
        rollouts.play(Step.of("rolling", "a live", "b live", "c staged", "late offline"));
        assertThat(ok(anna, "push SOURCE NAME --batch 1 --wait --require 66%").out())
                .contains("is live on 2 of 4 machines");
        fails("rollout status NAME --wait --require 67% --timeout 0.2s", "rollout-timeout");

        rollouts.play(Step.of("released", "a live", "b live", "c failed"));
        fails("rollout status NAME --wait --require 50%", "rollout-failed");
    }

    @Test
    void a_pause_is_no_success_unless_only_the_canaries_are_required() {
        rollouts.play(Step.of("canary", "canary1 staged", "web staged"));
        ok(anna, "push SOURCE NAME --canary 1 --pause");
        fails("rollout promote NAME", "rollout-not-paused");

        rollouts.play(Step.of("paused", "canary1 live", "web staged"));
        assertThat(fails("rollout status NAME --wait --timeout 0.2s", "rollout-timeout")
                        .err())
                .contains("fileswarm rollout promote anna/NAME");
        ok(anna, "rollout status NAME --wait --require canaries");
    }

    @ParameterizedTest
    @CsvSource({
        "push SOURCE NAME --batch 0, invalid batch size",
        "push SOURCE NAME --batch @gpu, invalid batch size",
        "push SOURCE NAME --canary @, invalid group",
        "push SOURCE NAME --pause, after its canaries",
        "push SOURCE NAME --wait --require 90, 1% to 100%",
        "rollout promote, missing argument REF",
        "push SOURCE NAME --soak 1m, soaks on its canaries",
        "push SOURCE NAME --canary 1 --soak 0, 1s to 30d",
        "push SOURCE NAME --canary 1 --soak 31d, 1s to 30d",
        "push SOURCE NAME --rollback-on-failure --wait-copies 1, needs --wait",
        "rollout retry NAME --soak 1m, unknown option --soak",
        "rollback NAME --canary 1 --soak 1m, --soak",
        "rollout list --wait, unknown option --wait",
        "push SOURCE NAME --keep 0, 1 or more",
        "push SOURCE NAME --keep all, --keep",
        "rm NAME --dry-run, needs --keep",
        "rm NAME --keep 0, 1 or more",
        "rm NAME:v1 --keep 1, whole artifact",
        "rm NAME --keep 1 --force, tagged"
    })
    void a_misused_option_is_explained(String command, String explanation) {
        Ran ran = run(anna, command);

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains(explanation);
    }

    @Test
    void keep_spares_tags_and_the_rollback_target() throws IOException {
        ok(anna, "tag NAME:v1 stable");
        pushStep(anna, 2, "--keep 1");
        pushStep(anna, 3, "--keep 1");

        Ran ran = pushStep(anna, 4, "--keep 1");

        assertThat(ran.out()).contains("removed 1 old version of anna/NAME");
        assertThat(ran.err()).contains("kept v3: rollback target of latest", "kept v1: tagged stable");
        assertThat(ok(anna, "versions NAME").out()).doesNotContain("v2");
    }

    @Test
    void a_writers_keep_removes_no_version_and_spares_an_only_copy() throws IOException {
        ok(anna, "writers NAME add ben");
        pushStep(ben, 2, "--keep 2");
        pushStep(ben, 3, "--keep 2");

        assertThat(pushStep(ben, 4, "--keep 2 --json").out())
                .contains("\"pruned\":{\"versions\":[],\"removed\":false,\"spared\":[2]}");
        assertThat(ok(anna, "versions NAME").out()).contains("v1", "v2");
    }

    @Test
    void keep_only_warns_of_a_failure_and_the_next_push_catches_up() throws IOException {
        pushStep(anna, 2, "--keep 2");
        homes.tracker()
                .interceptOutsideContract(request -> request.getMethod().equals("DELETE")
                        ? FakeTracker.problem(403, "forbidden", "A proxy refuses this.")
                        : null);
        try {
            Ran ran = pushStep(anna, 3, "--keep 2 --json");
            assertThat(ran.err()).contains("cannot prune anna/NAME");
            assertThat(ran.out()).contains("\"version\":3").doesNotContain("pruned");
        } finally {
            homes.tracker().intercept(_ -> null);
        }

        assertThat(pushStep(anna, 4, "--keep 2 --dry-run").err()).contains("ignores --keep");
        assertThat(pushStep(anna, 4, "--keep 2").out()).contains("removed 2 old versions");
    }

    private Ran pushStep(CommandLineRunner home, int step, String options) throws IOException {
        Files.writeString(source.resolve("weights"), name + " " + step);
        return ok(home, "push SOURCE anna/NAME --snapshot " + options);
    }

    @Test
    void a_tracker_that_has_lost_the_running_version_recommends_no_rollback() {
        ok(anna, "push SOURCE NAME");
        rollouts.play(Step.of("released", "ahead failed the tag is replayed"));

        assertThat(fails("rollout status NAME --watch", "rollout-failed").err()).doesNotContain("go back");
    }

    @ParameterizedTest
    @CsvSource({"--wait, false", "--wait-copies 1, true"})
    void a_file_that_changes_during_the_wait_is_named(String option, boolean isDeleted) throws Exception {
        rollouts.play(Step.of("released", "web downloading"));
        Future<Ran> waiting = inBackground("push SOURCE NAME --json " + option);
        await().until(rollouts::isPlayed);

        if (isDeleted) Files.delete(source.resolve("weights"));
        else Files.writeString(source.resolve("weights"), "rebuilt");
        assertThat(run(ben, "get anna/NAME --give-up-after 1 --into " + folder).status())
                .isNotZero();
        rollouts.play(Step.of("released", "web waiting no source is online"));

        assertThat(waiting.get().status()).isOne();
        assertThat(waiting.get().err()).contains("\"code\":\"file-changed\"", "weights", "--snapshot");
    }

    @Test
    void the_wait_goes_on_when_the_agent_stops_and_needs_none_to_begin() throws Exception {
        CommandLineRunner carla = homes.online("carla");
        rollouts.play(Step.of("released", "web downloading"), Step.of("released", "web downloading"));
        FutureTask<Ran> waiting = new FutureTask<>(() -> run(carla, "rollout status anna/NAME --watch"));
        Thread.startVirtualThread(waiting);
        await().until(rollouts::isPlayed);

        ok(carla, "stop");
        rollouts.play(Step.of("released", "web live"));

        assertThat(waiting.get().status()).as(waiting.get().err()).isZero();
        assertThat(ok(carla, "rollout status anna/NAME --watch").out()).endsWith("is live on 1 machine\n");
    }

    @Test
    void a_push_whose_agent_stops_finishes_its_wait_and_is_not_repeated() throws Exception {
        CommandLineRunner pusher = homes.online("pusher");
        rollouts.play(Step.of("released", "web downloading"), Step.of("released", "web downloading"));
        FutureTask<Ran> waiting = new FutureTask<>(() -> run(pusher, "push SOURCE NAME --wait --timeout 5m --json"));
        Thread.startVirtualThread(waiting);
        await().until(rollouts::isPlayed);

        ok(pusher, "stop");
        rollouts.play(Step.of("released", "web live"));

        assertThat(waiting.get().status()).as(waiting.get().err()).isZero();
        assertThat(waiting.get().out())
                .containsOnlyOnce("\"type\":\"result\"")
                .contains("\"created\":true", "\"rollout\":{");
    }

    @Test
    void the_wait_asks_the_tracker_that_the_command_names() throws IOException {
        try (FakeTracker other = FakeTracker.start()) {
            rollouts.play(Step.of("released", "web live"));

            Ran ran = run(anna, "push SOURCE NAME --wait --tracker " + other.url());

            assertThat(ran.out()).startsWith("pushed").doesNotContain("is live");
            assertThat(rollouts.isPlayed()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"rollout status NAME", "rollout status NAME --watch --timeout 0", "rollback NAME"})
    void a_command_about_latest_shows_the_tags_that_have_subscribers(String command) {
        ok(anna, "tag NAME stable");
        ok(anna, "push SOURCE NAME");
        rollouts.list("anna/" + name + ":stable", Step.of("halted", "canary1 failed hook failed", "web staged"));

        String err = run(anna, command).err();

        assertThat(err)
                .contains("anna/NAME:v1 [stable]: halted, 0 of 2 live; see: fileswarm rollout status anna/NAME:stable");
        if (command.contains("status")) assertThat(err).contains("nobody subscribes to anna/NAME:latest");
    }

    @Test
    void a_pipe_gets_the_last_lines_of_each_run_of_a_hook() {
        String frames = "\n  File \"load.py\", line 1".repeat(20);
        rollouts.play(Step.of(
                "released",
                "db failed the hook exited with status 1: Traceback" + frames + "\nKeyError: 'layers';"
                        + "\nafter switching back, the hook exited with status 1: Traceback" + frames
                        + "\nOSError: busy"));

        Ran ran = ok(anna, "rollout status NAME");

        assertThat(ran.out().lines()).hasSize(4);
        assertThat(ran.err())
                .containsSubsequence("db: the hook exited", "\n    | KeyError: 'layers';\n", "\n    | OSError: busy\n");
    }

    @Test
    void a_halt_ends_the_wait_at_once_and_get_gives_the_previous_version_until_a_retry() {
        rollouts.play(Step.of("halted", "canary1 failed hook failed", "web staged"));
        fails("push SOURCE NAME --canary 1 --wait", "rollout-halted");

        Ran got = ok(ben, "get anna/NAME --into " + folder);

        assertThat(got.err()).contains("the rollout of v2 is halted; using the previous version, anna/NAME:v1");
        assertThat(folder.resolve(name).resolve("weights")).hasContent(name + " 1");

        rollouts.play(Step.of("released", "canary1 live", "web live"));
        Ran retried = ok(anna, "rollout retry NAME --wait");
        assertThat(retried.err()).contains("unhealthy servers that --run started are restarted");
        assertThat(retried.out()).startsWith("retrying anna/NAME:v2").endsWith("is live on 2 machines\n");
    }

    @Test
    void a_reason_cannot_move_the_cursor_or_pass_for_a_line_of_the_program() {
        rollouts.play(
                Step.of("released", "db failed \u001b[2J\u202ebad\nweb: live\n  try: rm -rf" + "\nline".repeat(50)));

        Ran ran = run(anna, "push SOURCE NAME --wait");

        assertThat(ran.out() + ran.err()).doesNotContain("\u001b", "\u202e", "\nweb: live", "\n  try: rm");
        assertThat(ran.out()).contains("db: failed: [2Jbad web: live");
        assertThat(ran.err().lines()).hasSizeLessThan(14);
    }

    @Test
    void the_wait_outlasts_an_outage_of_the_tracker() {
        List<Step> steps = new ArrayList<>(List.of(Step.of("released", "web downloading")));
        IntStream.range(0, 5).forEach(_ -> steps.add(Step.OUTAGE)); // more than one call's tries
        steps.add(Step.of("released", "web live"));
        rollouts.play(steps.toArray(Step[]::new));

        assertThat(ok(anna, "push SOURCE NAME --wait").err()).containsSubsequence("not answering", "is back");
    }

    @ParameterizedTest
    @CsvSource({"rollback NAME, 'moved again, to v1'", "untag NAME latest, was removed"})
    void the_wait_ends_when_the_tag_moves_again_or_is_removed(String command, String explanation) throws Exception {
        rollouts.play(Step.of("released", "web waiting"));
        Future<Ran> waiting = inBackground("push SOURCE NAME --wait --json");
        await().until(rollouts::isPlayed);

        ok(anna, command);

        assertThat(waiting.get().status()).isOne();
        assertThat(waiting.get().err()).contains("rollout-superseded", explanation);
    }

    @Test
    void wait_copies_names_the_machines_that_keep_only_a_part() {
        rollouts.play(Step.of("released", "partial live", "web live"));

        assertThat(run(anna, "push SOURCE NAME --wait-copies 1 --timeout 0").err())
                .contains("only a part of v", "is kept on partial, which is no complete copy");
    }

    @Test
    void wait_copies_does_not_count_the_publisher_which_serves_meanwhile() throws Exception {
        ok(anna, "push SOURCE NAME");
        await().until(() -> ok(anna, "versions NAME --limit 1 --json").out().contains("\"completeCopies\":1"));
        assertThat(fails("push SOURCE NAME --wait-copies 1 --timeout 0", "rollout-timeout")
                        .err())
                .contains("is on 0 of 1 other machine");
        Future<Ran> waiting = inBackground("push SOURCE NAME --wait-copies 1");

        ok(ben, "get anna/NAME --into " + folder);

        assertThat(waiting.get().status()).isZero();
        assertThat(waiting.get().out()).endsWith("anna/NAME:v2 is on 1 other machine\n");
    }

    @Test
    void five_hundred_subscribers_fit_one_screen_with_the_failures_first() {
        List<String> fleet = new ArrayList<>();
        for (int i = 0; i < 496; i++) fleet.add("web-%03d %s".formatted(i, i < 400 ? "live" : "downloading"));
        fleet.addAll(List.of("late offline", "x staged", "y waiting", "z failed " + "漢字 ".repeat(600)));
        rollouts.play(new Step("released", fleet));
        CommandLineRunner terminal = new CommandLineRunner(anna.home().getParent())
                .with("FILESWARM_TRACKER", homes.tracker().url())
                .with("NO_COLOR", "1")
                .onTerminal(80);

        Ran ran = run(terminal, "rollout status NAME --watch --timeout 0");

        assertThat(ran.out().lines())
                .hasSize(19)
                .allMatch(line -> TextWidth.of(line) < 80)
                .startsWith(
                        "anna/NAME:v1: released, 400 of 500 live",
                        "1 failed, 96 downloading, 1 waiting, 1 offline, 1 staged",
                        "MACHINE  STATE        PROGRESS  SPEED       LEFT  VERSION  REASON")
                .contains("web-400  downloading  60%       112.0 MB/s  0:01  v1")
                .endsWith("and 485 more");
        assertThat(ran.out().lines().skip(3).findFirst().orElseThrow()).matches("z +failed +漢字.*…");
        assertThat(ran.err()).containsSubsequence("and 485 more", "\u001b[18A", "\r\u001b[J");
        assertThat(ok(terminal, "rollout status NAME --all").out()).contains("web-000");
        assertThat(ok(ben, "rollout status NAME").out().lines()).hasSize(503);
    }

    @Test
    void start_promotes_a_version_and_rollback_takes_it_back() {
        ok(anna, "tag NAME stable");
        ok(anna, "push SOURCE NAME:beta");
        rollouts.play(Step.of("released", "web live"));

        assertThat(ok(anna, "rollout start NAME:beta --tag stable --canary 5% --together --wait")
                        .out())
                .startsWith("rolling out anna/NAME:v2 [stable] (was v1)");
        assertThat(signed("stable")).isEqualTo(Map.of("canary", "5%", "together", "true", "previous", "1"));
        assertThat(ok(anna, "rollout start NAME:v2 --tag stable").out()).contains("already v2");

        assertThat(ok(anna, "rollback NAME:stable --wait").out())
                .startsWith("rolling back to anna/NAME:v1 [stable] (was v2)")
                .endsWith("anna/NAME:v1 [stable] is live on 1 machine\n");
    }

    @Test
    void a_writer_pushes_a_version_that_the_owner_downloads_from_it() {
        assertThat(run(ben, "push SOURCE anna/NAME").status()).isEqualTo(4);
        assertThat(ok(anna, "writers NAME add ben").out()).contains("on ben: fileswarm push PATH anna/NAME");

        assertThat(ok(ben, "push SOURCE anna/NAME").out()).startsWith("pushed anna/NAME:v2");

        ok(anna, "get anna/NAME --into " + folder);
        assertThat(folder.resolve(name).resolve("weights")).hasContent(name + " 2");
        assertThat(ok(anna, "versions NAME").out())
                .containsPattern("v2 +latest +ben ")
                .containsPattern("v1 +- +anna ");
        assertThat(ok(ben, "writers anna/NAME").out()).containsPattern("ben .* active");

        ok(anna, "writers NAME remove ben");
        assertThat(run(ben, "rollback anna/NAME").status()).isEqualTo(4);
        assertThat(ok(anna, "writers NAME").out()).containsPattern("ben .* removed");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "push SOURCE NAME --canary 0                | 2 | --canary 10%",
                "push SOURCE NAME --canary 101%             | 2 | 1% to 100%",
                "push SOURCE NAME --wait-copies 0           | 2 | use 1 or more",
                "push SOURCE NAME --timeout 5m              | 2 | add --wait",
                "push SOURCE NAME --require all             | 2 | add --wait",
                "push SOURCE NAME --wait --timeout soon     | 2 | invalid duration",
                "push SOURCE nobody/NAME                    | 3 | fileswarm who",
                "rollout status NAME --canary 1             | 2 | unknown option --canary",
                "rollout status NAME:v1                     | 2 | fileswarm rollout start NAME:v1",
                "rollout status NAME:lates                  | 3 | did you mean anna/NAME?",
                "rollout start NAME:v9                      | 3 | fileswarm versions anna/NAME",
                "rollout start NAME:stable                  | 2 | add --tag stable",
                "rollout start NAME --tag v2                | 2 | invalid tag",
                "rollout retry xNAME                        | 3 | did you mean anna/NAME?",
                "rollback NAME                              | 1 | fileswarm rollout start anna/NAME:VERSION",
                "writers NAME add                           | 2 | fileswarm writers NAME add PEER",
                "writers NAME add benn                      | 3 | did you mean ben?",
                "writers NAME:beta                          | 2 | whole artifact",
                "get xNAME                                  | 3 | did you mean anna/NAME?",
                "get ben/NAME:v1                            | 3 | did you mean anna/NAME:v1?",
                "ls NAME:other                              | 3 | fileswarm versions NAME",
                "versions xNAME                             | 3 | did you mean anna/NAME?",
                "rm NAME:v1                                 | 1 | fileswarm tag anna/NAME:VERSION TAG"
            })
    void a_mistake_gets_advice_with_the_real_name_and_changes_nothing(String command, int status, String advice) {
        Ran ran = anna.run(arguments(command));

        assertThat(ran.status()).as(ran.err()).isEqualTo(status);
        assertThat(ran.err()).contains(advice.replace("NAME", name));
        assertThat(homes.tracker()
                        .artifacts
                        .lastMove("anna", name, "latest")
                        .version()
                        .number())
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({"push SOURCE NAME", "tag NAME:beta latest", "rollout start NAME:v2"})
    void a_canary_that_dies_in_its_soak_is_rolled_back_in_batches_without_a_soak(String command) {
        ok(anna, "push SOURCE NAME:beta");
        Step soaking = Step.of("soaking", "canary1 live healthy v2");
        // A move reads the rollout once more if the version's copy is not announced yet.
        rollouts.play(
                soaking,
                soaking,
                Step.of("halted", "canary1 live unhealthy v2 out of memory"),
                Step.of("released", "canary1 live unhealthy v2 out of memory"),
                Step.of("released", "canary1 live starting v1"),
                Step.of("released", "canary1 live healthy v1"));

        Ran ran = run(anna, command + " --soak 10m --batch 1 --wait --rollback-on-failure");

        assertThat(ran.status()).isOne();
        assertThat(ran.out())
                .containsSubsequence(
                        "v2: soaking, 1:30 left",
                        "canary1: unhealthy (canary) out of memory",
                        "rolling back to anna/NAME:v1, because v2 has failed",
                        "canary1: staged (canary) starting v1",
                        "v1 is live on 1 machine");
        assertThat(ran.err())
                .contains("is unhealthy on 1 of 1 machine; rolled back to v1", "canary1: out of memory")
                .doesNotContain("no canary has a check");
        assertThat(signed("latest")).isEqualTo(Map.of("rollback", "true", "batch", "1"));
    }

    @Test
    void an_automatic_rollback_that_fails_reports_both_reasons() {
        rollouts.play(Step.of("released", "web live unhealthy v2 crash"), Step.of("released", "web failed no GPU"));

        Ran ran = fails("push SOURCE NAME --wait --rollback-on-failure", "rollout-failed");

        assertThat(ran.err()).containsSubsequence("the rollback to v1 has not finished", "web: crash", "web: no GPU");
        assertThat(ran.out()).contains("{\"type\":\"rollback\",\"status\":\"unfinished\"");
    }

    @Test
    void a_first_version_has_nothing_to_go_back_to() {
        rollouts.play(Step.of("released", "web failed crash"));

        assertThat(fails("push SOURCE NAME:new --wait --rollback-on-failure", "rollout-failed")
                        .err())
                .contains("not rolled back", "no earlier good version", "web: crash");
    }

    @Test
    void neither_a_timeout_nor_an_unchanged_push_of_a_released_version_rolls_back() {
        rollouts.play(Step.of("released", "web staged"));
        fails("push SOURCE NAME --wait --timeout 0 --rollback-on-failure", "rollout-timeout");
        rollouts.play(Step.of("released", "web live unhealthy v2 crash"));

        assertThat(fails("push SOURCE NAME --wait --rollback-on-failure", "rollout-failed")
                        .err())
                .contains("did not move the tag");
        assertThat(signed("latest")).doesNotContainKey("rollback");
    }

    @Test
    void only_a_writer_may_watch_with_a_rollback() {
        ok(anna, "push SOURCE NAME --canary 1");
        Step halted = Step.of("halted", "canary1 failed crash");
        rollouts.play(halted, halted, Step.of("released", "canary1 live"));
        String command = "rollout status anna/NAME --watch --rollback-on-failure";

        assertThat(run(ben, command).status()).isEqualTo(4);
        assertThat(fails(command, "rollout-halted").err()).contains("rolled back to v1");
    }

    @Test
    void a_soak_shows_its_time_warns_without_a_check_and_can_be_promoted() {
        Step soaking = Step.of("soaking", "canary1 live", "web downloading");
        rollouts.play(soaking);
        rollouts.list("anna/" + name + ":latest", soaking);

        assertThat(ok(anna, "rollout status NAME").err()).contains("no canary has a check");
        assertThat(ok(anna, "push SOURCE NAME --canary 1 --soak 10m").err()).contains("no canary has a check");
        assertThat(signed("latest")).containsEntry("soak", "600");
        assertThat(ok(anna, "rollout status NAME --json").out()).contains("\"soakRemainingSeconds\":90");
        assertThat(ok(anna, "rollout list NAME").err()).contains("1:30 of its soak left");
        assertThat(fails("rollout status NAME --wait --require canaries --timeout 0", "rollout-timeout")
                        .err())
                .contains("the soak has 1:30 left", "rollout promote");
        assertThat(ok(anna, "rollout promote NAME").out()).startsWith("promoted");
    }

    @Test
    void a_wait_needs_a_server_that_stops_during_it_but_not_one_that_stopped_before() {
        ok(anna, "push SOURCE NAME");
        Step stopped = Step.of("released", "a live healthy v2", "b offline healthy v2");
        rollouts.play(stopped);
        ok(anna, "rollout status NAME --wait --require 100% --timeout 0");
        fails("rollout status NAME --wait --require all --timeout 0", "rollout-timeout");

        Step early = Step.of("released", "a staged", "b live healthy v2");
        rollouts.play(early, early, stopped, Step.of("released", "a live healthy v2", "b live unhealthy v2 killed"));
        fails("rollout status NAME --wait --require 100%", "rollout-failed");
    }

    @Test
    void an_offline_canary_is_reported_unless_the_tracker_has_just_restarted() {
        ok(anna, "push SOURCE NAME --canary 1");
        Step offline = Step.of("canary", "canary1 offline healthy v2");
        rollouts.playAfterRestart(offline);
        assertThat(ok(anna, "rollout status NAME").err()).doesNotContain("went offline");
        rollouts.play(offline);
        assertThat(ok(anna, "rollout status NAME").err()).contains("canary1 went offline");
    }

    @Test
    void only_machines_whose_servers_answer_count_as_live() {
        ok(anna, "push SOURCE NAME");
        Step state = Step.of(
                "released",
                "a live healthy v2",
                "b live starting v2",
                "c live unhealthy v1 crash",
                "d staged unhealthy v1 hang");
        rollouts.play(state);
        rollouts.list("anna/" + name + ":latest", state);

        assertThat(ok(anna, "rollout status NAME").out())
                .contains("1 of 4 live", "1 unhealthy, 2 staged", "unhealthy on v1: hang")
                .containsPattern("c +unhealthy .* crash");
        assertThat(ok(anna, "rollout status NAME --json").out())
                .contains(
                        "\"unhealthy\":1", "\"health\":{\"status\":\"unhealthy\",\"version\":1,\"reason\":\"crash\"}");
        assertThat(ok(anna, "rollout list NAME").err()).contains("1 unhealthy subscriber");
        ok(anna, "rollout status NAME --wait --require 25%");
        fails("rollout status NAME --wait --require 50% --timeout 0", "rollout-timeout");
    }

    @Test
    void get_released_passes_over_a_version_until_its_release_unless_it_is_named() {
        rollouts.play(Step.of("canary"));
        ok(anna, "push SOURCE NAME --canary 1");
        ok(anna, "tag NAME:v2 new --canary 1");
        String get = "get --released --into " + folder + " anna/NAME";

        assertThat(ok(ben, get).err()).contains("v2 is not released; using the last good version, anna/NAME:v1");
        assertThat(folder.resolve(name).resolve("weights")).hasContent(name + " 1");
        fails(get + ":new", "not-released");
        assertThat(ok(ben, get + ":v2").err()).contains("--released applies to tags");
        assertThat(folder.resolve(name).resolve("weights")).hasContent(name + " 2");
    }

    @Test
    void a_push_ends_with_its_machines_time_and_bytes() {
        rollouts.play(Step.of("released", "counted1 live", "counted2 live"));

        assertThat(ok(terminal(), "push SOURCE NAME --wait").out())
                .matches(
                        "pushed .*\nevery machine can read it\nanna/NAME:v2 is live on 2 machines after [0-9.]+ s: 4 B sent, 14 B saved\n");
        assertThat(ok(terminal(), "push SOURCE NAME --wait").out()).endsWith("is live on 2 machines\n");
        assertThat(ok(anna, "push SOURCE NAME:beta --wait").out()).endsWith("4 B sent, 14 B saved\n");
    }

    @Test
    void advice_appears_once_for_an_artifact_except_in_json() throws IOException {
        StringBuilder printed = new StringBuilder();
        byte[] weights = new byte[3 << 20];
        for (int step = 0; step < 3; step++) {
            new Random(step).nextBytes(weights);
            Files.write(source.resolve("model.gguf"), weights);
            Ran ran = ok(terminal(), "push SOURCE NAME");
            printed.append(ran.out()).append(ran.err());
        }

        assertThat(printed)
                .containsOnlyOnce("served from")
                .containsOnlyOnce("with --snapshot")
                .containsOnlyOnce("fileswarm get");
        assertThat(ok(anna, "push SOURCE NAME --json").err()).contains("served from");
        assertThat(ok(anna, "push SOURCE another").err()).contains("served from");
    }

    @Test
    void a_failed_canary_is_told_once_with_the_useful_lines_of_its_log() {
        String log = "\nloading".repeat(20) + "\nerror: bad tensor" + "\ncleaning up".repeat(9) + "\nexiting";
        Step halted = Step.of(
                "halted",
                "canary1 failed the server exited with status 1: ..." + log,
                "web staged the rollout is halted");
        rollouts.play(halted);
        ok(anna, "push SOURCE NAME --canary 1");
        assertThat(ok(terminal(), "rollout status NAME").out())
                .containsOnlyOnce("halted")
                .contains("(canary) the server exited with status 1\n");
        rollouts.play(halted, halted, Step.of("released", "canary1 live", "web live"));

        Ran ran = run(terminal(), "rollout status NAME --wait --rollback-on-failure");

        assertThat(ran.out().lines())
                .containsExactly(
                        "rolling back to anna/NAME:v1, because v2 has failed", "anna/NAME:v1 is live on 2 machines");
        assertThat(ran.err()).doesNotContain("warning").endsWith("""
                fileswarm: the rollout of anna/NAME:v2 is halted: it failed on 1 of 2 machines; rolled back to v1
                  why: canary1: the server exited with status 1
                       | error: bad tensor
                       | exiting
                  try: fix the cause, then publish again
                """);
    }

    @Test
    void a_machine_that_waits_for_its_server_shows_the_output_of_its_check() {
        rollouts.play(
                Step.of("released", "web staged waiting for the server to answer; the check got HTTP 503: loading"));

        assertThat(ok(terminal(), "rollout status NAME").out()).endsWith("the check got HTTP 503\n| loading\n");
        assertThat(run(anna, "push SOURCE NAME --wait --timeout 0").err()).contains("HTTP 503: loading");
    }

    @ParameterizedTest
    @CsvSource({
        "released, web live unhealthy v1 crash, false",
        "halted, web live unhealthy v1 crash, true",
        "released, web failed crash, true"
    })
    void a_retry_is_not_advised_for_a_machine_that_recovers_by_itself(String phase, String machine, boolean isAdvised) {
        rollouts.play(Step.of(phase, machine));

        String err = run(anna, "rollout status NAME --wait").err();

        assertThat(err).contains(isAdvised ? "rollout retry" : "as soon as its server answers");
        assertThat(err.contains("; 1 machine is on v1")).as(err).isEqualTo(machine.contains("live"));
    }

    @ParameterizedTest
    @CsvSource({"released, timed out after 8 s", "halted, got no answer from localhost:8080"})
    void a_restart_is_advised_for_a_hung_server(String phase, String failure) {
        rollouts.play(Step.of(phase, "web live unhealthy v1 the check failed 3 times in a row; it " + failure));

        assertThat(run(anna, "rollout status NAME --wait").err())
                .contains("restart the server", "rollout retry")
                .doesNotContain("fix the cause");
    }

    @Test
    void only_a_writer_is_advised_to_retry() {
        rollouts.play(Step.of("released", "web failed crash"));

        assertThat(ok(ben, "rollout status anna/NAME").err())
                .contains("tell anna")
                .doesNotContain("rollout retry", "rollback");

        ok(anna, "writers NAME add ben");
        assertThat(ok(ben, "rollout status anna/NAME").err()).contains("rollout retry");
    }

    private CommandLineRunner terminal() {
        return new CommandLineRunner(folder)
                .with("FILESWARM_HOME", anna.home().toString())
                .with("FILESWARM_TRACKER", homes.tracker().url())
                .with("NO_COLOR", "1")
                .onTerminal();
    }

    private Map<String, String> signed(String tag) {
        return homes.tracker().artifacts.lastMove("anna", name, tag).attributes();
    }

    private Future<Ran> inBackground(String command) {
        FutureTask<Ran> task = new FutureTask<>(() -> run(anna, command));
        Thread.startVirtualThread(task);
        return task;
    }

    private Ran ok(CommandLineRunner home, String command) {
        Ran ran = run(home, command);
        assertThat(ran.status()).as(command + ": " + ran.err()).isZero();
        return ran;
    }

    private Ran fails(String command, String code) {
        Ran ran = run(anna, command + " --json");
        assertThat(ran.status()).as(command + ": " + ran.err()).isOne();
        assertThat(ran.err()).contains("\"code\":\"" + code + "\"");
        assertThat(ran.out()).doesNotContain("\"result\"");
        return ran;
    }

    /** In both the command and its output, NAME stands for this test's artifact. */
    private Ran run(CommandLineRunner home, String command) {
        Ran ran = home.run(arguments(command));
        return new Ran(ran.status(), ran.out().replace(name, "NAME"), ran.err().replace(name, "NAME"));
    }

    private String[] arguments(String command) {
        return command.replace("NAME", name)
                .replace("SOURCE", source.toString())
                .split(" ");
    }
}
