package dev.fileswarm.agent.fleet.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.fleet.hook.ActivatedVersion;
import dev.fileswarm.agent.fleet.hook.Hook;
import dev.fileswarm.agent.fleet.serving.state.Verdict;
import dev.fileswarm.agent.fleet.serving.state.Wait;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock stands in for the server's port, and the file {@code loaded} for its answers. */
@Tag("slow")
@Tag("servers")
@Timeout(60)
class WorkloadTest implements Workload.Listener {
    private static final String SERVER = """
            rm -f loaded
            exec 9>port
            flock -w 0.5 9 || echo overlap >>starts
            echo $FILESWARM_VERSION >>starts
            if [ -e crash-$FILESWARM_VERSION ]; then echo cannot load >&2; exit 3; fi
            while [ -e slow-$FILESWARM_VERSION ]; do sleep 0.05; done
            echo $FILESWARM_VERSION >loaded
            while [ ! -e crash-$FILESWARM_VERSION ]; do sleep 0.05; done
            exit 4""";
    private static final String CHECK = "! flock -n port true && grep -qsx $FILESWARM_VERSION loaded";

    @TempDir
    Path folder;

    private Workload workload;
    private volatile Health health;

    @AfterEach
    void stop() {
        workload.close();
    }

    @Test
    void workers_that_ignore_sigterm_end_before_the_next_server_starts() throws Exception {
        serveV1(
                null,
                "trap '' TERM; "
                        + SERVER.replace("while [ ! -e", "(setsid sleep 600 &); (env -i sleep 600 &); while [ ! -e"),
                30);

        workload.beforeSwitch(2L);
        assertThat(workload.isReady()).isFalse();

        assertThat(switchTo(2, Wait.STRICT).isAccepted()).isTrue();
        assertThat(workload.isReady()).isTrue();
        assertThat(starts()).containsExactly("v1", "v2");
    }

    @Test
    void a_server_can_still_write_after_its_wrapper_has_ended() throws Exception {
        serveV1(null, "(trap 'echo a; sleep 0.2; echo b; touch finished; exit' TERM; " + SERVER + "); exit", 30);

        workload.close();

        assertThat(folder.resolve("finished")).exists();
    }

    @Test
    void an_exit_fails_the_switch_with_its_output() throws Exception {
        serveV1(null, SERVER, 30);
        create("crash-v2");

        assertThat(switchTo(2, Wait.STRICT).problem()).contains("the server exited with status 3: cannot load");
        assertThat(switchTo(1, Wait.LENIENT).isAccepted()).isTrue();
    }

    @Test
    void a_slow_update_fails_but_a_slow_revert_goes_on() throws Exception {
        serveV1(null, SERVER, 1);
        create("slow-v2");
        Path slow = create("slow-v1");

        assertThat(switchTo(2, Wait.STRICT).serverProblem()).contains("did not pass within 1 s");
        assertThat(switchTo(1, Wait.LENIENT)).isEqualTo(Verdict.NONE);
        assertThat(health.status()).isEqualTo(Health.Status.UNHEALTHY);

        Files.delete(slow);
        await(Health.Status.HEALTHY);
        assertThat(starts()).containsExactly("v1", "v2", "v1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void after_a_restart_a_slow_update_goes_on_only_if_no_version_has_answered(boolean hasAnswered) throws Exception {
        create("slow-v2");
        if (!hasAnswered) create("slow-v1");
        workload = open(null, CHECK, SERVER, 1);
        workload.serve(version(1));
        await(hasAnswered ? Health.Status.HEALTHY : Health.Status.UNHEALTHY);
        workload.close();

        workload = open(null, CHECK, SERVER, 1);

        assertThat(switchTo(2, Wait.STRICT).problem().isPresent()).isEqualTo(hasAnswered);
    }

    @Test
    void a_server_that_waits_for_its_reload_runs_on_if_the_link_stays() throws Exception {
        serveV1("true", SERVER, 30);
        workload.beforeSwitch(2L);

        workload.serve(version(1));

        assertThat(health).isEqualTo(Health.healthy(1));
        assertThat(workload.isReady()).isTrue();
        assertThat(starts()).containsExactly("v1");
    }

    @Test
    void a_server_that_exits_is_started_again_and_a_switch_cures_it() throws Exception {
        serveV1("echo reloaded >>starts", SERVER, 30);
        create("crash-v1");
        await(Health.Status.UNHEALTHY);
        while (starts().size() < 2) Thread.sleep(20);

        assertThat(switchTo(2, Wait.STRICT).isAccepted()).isTrue();
        assertThat(health).isEqualTo(Health.healthy(2));
        assertThat(starts()).doesNotContain("reloaded", "overlap");
    }

    @Test
    void a_hook_reloads_the_server_which_is_restarted_if_the_hook_or_the_check_fails() throws Exception {
        serveV1("case $FILESWARM_VERSION in v2) echo v2 >loaded;; v3) exit 1;; esac", SERVER, 4);
        workload.beforeSwitch(2L);
        assertThat(workload.isReady()).isTrue();

        for (long version = 2; version <= 4; version++)
            assertThat(switchTo(version, Wait.STRICT).isAccepted()).isTrue();

        assertThat(starts()).containsExactly("v1", "v3", "v4");
    }

    @Test
    void no_server_starts_while_the_check_passes_without_it() throws Exception {
        workload = open(null, "true", SERVER, 30);

        assertThat(switchTo(1, Wait.STRICT).serverProblem()).contains("other program that has its port");
        assertThat(folder.resolve("starts")).doesNotExist();
    }

    @Test
    void without_a_check_an_early_exit_fails_the_switch() throws Exception {
        workload = open(null, null, "sleep 1", 30);

        assertThat(switchTo(1, Wait.STRICT).serverProblem()).contains("status 0 (it must stay in the foreground)");
    }

    @Test
    void a_folder_has_one_supervisor() throws Exception {
        serveV1(null, SERVER, 30);

        assertThatThrownBy(() -> open(null, CHECK, SERVER, 30)).hasMessageContaining("already runs a server");
        assertThat(workload.isReady()).isTrue();
    }

    private Workload open(String hook, String check, String server, long timeoutSeconds) throws Exception {
        Workload opened = new Workload(
                new WorkloadOptions(
                        hook,
                        check == null ? null : new HealthCheck(check, 30),
                        new ServerCommand(server, 0, 2000, true),
                        timeoutSeconds),
                () -> false,
                this);
        opened.open(folder);
        return opened;
    }

    private void serveV1(String hook, String server, long timeoutSeconds) throws Exception {
        workload = open(hook, CHECK, server, timeoutSeconds);
        workload.serve(version(1));
        await(Health.Status.HEALTHY);
    }

    private Verdict switchTo(long number, Wait wait) throws InterruptedException {
        workload.beforeSwitch(number);
        return workload.afterSwitch(new Hook.Run(version(number), folder.resolve("log"), false), wait, () -> false);
    }

    private ActivatedVersion version(long number) {
        return new ActivatedVersion(Reference.parse("anna/app"), folder.resolve("current"), folder, number, null);
    }

    private Path create(String name) throws IOException {
        return Files.createFile(folder.resolve(name));
    }

    private List<String> starts() throws IOException {
        return Files.readAllLines(folder.resolve("starts"));
    }

    private synchronized void await(Health.Status status) throws InterruptedException {
        while (!health.is(status)) wait();
    }

    @Override
    public synchronized void healthChanged(Health next) {
        health = next;
        notifyAll();
    }

    @Override
    public void notice(String sentence) {}
}
