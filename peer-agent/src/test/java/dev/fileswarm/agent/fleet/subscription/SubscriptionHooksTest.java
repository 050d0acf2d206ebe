package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("rollouts")
class SubscriptionHooksTest extends SubscriberFixture {
    @Test
    void the_hook_runs_after_the_switch_and_gets_names_as_variables_only() throws Exception {
        String name = "a $(touch x) `b` 'c'";
        String hook =
                "printf '%s\\n' \"$FILESWARM_ARTIFACT\" $FILESWARM_TAG $FILESWARM_VERSION >../runs; cat \"$FILESWARM_PATH/lib/code\" >>../runs";
        ben().subscribe(Subscription.of(
                "anna/" + name, into.toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook(hook)));
        agents.push(source, name);
        tracker.release("anna/" + name);

        await(State.LIVE, 1);
        assertThat(hookRuns()).containsExactly("anna/" + name, "latest", "v1", "code");
        assertThat(into.resolve("x")).doesNotExist();
    }

    @Test
    void a_failed_hook_restores_the_former_version_and_holds_until_a_retry() throws Exception {
        subscribe(2, HOOK);
        rollOut("one");
        Files.createFile(source.resolve("broken"));
        push("two");
        tracker.release(APP);

        awaitReport("failed");
        assertThat(tracker.lastReport())
                .containsEntry("reason", "the hook exited with status 3: starting\nit is broken")
                .containsEntry("liveVersion", 1);
        assertThat(current()).isEqualTo("one");

        restartBen();
        await(State.FAILED, 2);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v1 v2");

        tracker.assign(APP, "released", 1, true);
        TestAgent.until(
                "the retry",
                () -> "failed".equals(tracker.lastReport().get("state"))
                        && tracker.lastReport().get("attempt").equals(1));
        assertThat(hookRuns()).hasSize(5);

        Files.delete(source.resolve("broken"));
        rollOut("three");
        awaitVersions("v1", "v3");
    }

    @Test
    void a_failed_first_version_leaves_no_current_and_subscribing_again_retries() throws Exception {
        subscribe(2, "test -e ../ready");
        push("one");
        tracker.release(APP);
        await(State.FAILED, 1);
        assertThat(Files.exists(into.resolve("current"), LinkOption.NOFOLLOW_LINKS))
                .isFalse();

        Files.createFile(folder.resolve("ready"));
        subscribe(2, "test -e ../ready");
        await(State.LIVE, 1);
    }

    @Test
    void a_timeout_ends_all_that_the_hook_started_and_nothing_of_an_earlier_run() throws Exception {
        String hook = """
                (sleep 600 & echo $! >>../runs)
                [ $FILESWARM_VERSION = v2 ] || exit 0
                (env -i sleep 600 & echo $! >>../runs)
                (setsid sleep 600 & echo $! >>../runs)
                sleep 600 & echo $! >>../runs; seq 5000; wait""";
        assumeTrue(Files.exists(Path.of("/usr/bin/setsid")), "skipped: needs Linux");
        ben().subscribe(Subscription.of(
                APP, into.toString(), StorageOptions.DEFAULT, new WorkloadOptions(hook, null, null, 3)));
        try {
            rollOut("one");
            push("two");
            tracker.release(APP);

            assertThat(await(State.FAILED, 2).progress().reason())
                    .startsWith("the hook timed out after 3 s: ...\n")
                    .endsWith("4999\n5000");
            assertThat(hookRuns().stream().map(SubscriptionHooksTest::isRunning))
                    .containsExactly(true, false, false, false, false, true);
        } finally {
            for (String pid : hookRuns()) {
                if (isRunning(pid)) ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void a_hook_that_fails_leaves_no_process_behind() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/setsid")), "skipped: needs Linux");
        subscribe(2, "(sleep 60 & echo $! >../runs); exit 1");
        push("one");
        tracker.release(APP);

        await(State.FAILED, 1);
        assertThat(isRunning(hookRuns().getFirst())).isFalse();
    }

    @Test
    void a_worker_that_an_error_ends_is_started_again_and_completes_its_switch() throws Exception {
        subscribe(2, HOOK);
        AtomicBoolean hasThrown = new AtomicBoolean();
        agents.running("ben").onLine = line -> {
            if (line.contains("running the hook") && !hasThrown.getAndSet(true)) throw new StackOverflowError();
        };

        rollOut("one");

        assertThat(hasThrown).isTrue();
        assertThat(hookRuns()).containsExactly("v1");
    }

    private static boolean isRunning(String pid) {
        try {
            return !Files.readString(Path.of("/proc", pid, "stat")).contains(") Z ");
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void a_hook_that_was_cut_short_runs_again_without_the_tracker() throws Exception {
        subscribe(2, "echo $FILESWARM_VERSION >>../runs; [ -e ../ready ] || sleep 600");
        push("one");
        tracker.release(APP);
        TestAgent.until("the hook", () -> !hookRuns().isEmpty());
        agents.stop("ben");
        Files.createFile(folder.resolve("ready"));
        agents.tracker.intercept(request -> request.getUrl().encodedPath().endsWith("/assignments")
                ? FakeTracker.problem(503, "store-unavailable", "away")
                : null);

        agents.agent("ben").goOn();

        TestAgent.until("the second run", () -> hookRuns().equals(List.of("v1", "v1")));
        assertThat(current()).isEqualTo("one");
    }
}
