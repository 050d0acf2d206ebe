package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.endtoend.ServingMachine.Supervisor;
import java.util.List;
import java.util.stream.Stream;

/** What a fleet must withstand, whatever its server. Each scenario leaves all machines answering from a good version. */
final class ServingScenarios {
    private final ServingFleet fleet;
    private final ModelServer server;
    private int goodVersion;

    ServingScenarios(ServingFleet fleet, ModelServer server) {
        this.fleet = fleet;
        this.server = server;
    }

    void the_first_push_starts_the_servers(Supervisor supervisor) throws Exception {
        fleet.start(supervisor);

        release("good", "--require=all");
    }

    void a_file_that_does_not_load_stops_at_the_canary() throws Exception {
        assertThat(stopsAtTheCanary("truncated", () -> {}, "--allow=incomplete"))
                .contains(server.loadError);
    }

    void nonsense_stops_at_the_canary() throws Exception {
        assertThat(stopsAtTheCanary("nonsense", () -> {}))
                .as("the check's output")
                .contains("text_completion", server.hasStartupCheck() ? "3 times in a row" : "--hook-timeout");
    }

    void a_crash_during_the_soak_stops_at_the_canary() throws Exception {
        stopsAtTheCanary("tuned", () -> {
            awaitSoak();
            crashNewestVersion();
        });
    }

    void a_client_of_nginx_gets_no_error_during_a_rollout() throws Exception {
        try (Nginx nginx = fleet.startNginx();
                var _ = new Repeating(() -> ServingGuide.ask(nginx.port()))) {
            for (ServingMachine machine : fleet.machines()) machine.holdStart();
            Running push = fleet.push("tuned", "--canary=1", "--soak=2s", "--batch=1");
            nginx.process().await("upstream"); // a request has met a stopped server
            for (ServingMachine machine : fleet.machines()) machine.releaseStart();
            awaitRelease(push);
        }
    }

    void crashes_after_the_release_show_and_a_rollback_ends_them() throws Exception {
        fleet.awaitExit(fleet.push("tuned"), 0);

        try (var _ = new Repeating(this::crashNewestVersion)) {
            fleet.await().until(() -> countWithHealth("unhealthy") == ServingFleet.SIZE);
            assertThat(fleet.rollout().required("live").asInt()).isZero();
            assertThat(fleet.run("rollout status model")).containsPattern("node1 .*unhealthy");
            assertThat(fleet.subscribers())
                    .as("health alone moves no machine")
                    .allMatch(line -> line.required("liveVersion").asInt() == fleet.newestVersion());

            fleet.run("rollback model --wait");
        }
        assertAllAnswer();
    }

    void a_frozen_server_whose_check_hangs_is_replaced_by_the_next_version() throws Exception {
        fleet.machines().getLast().freezeServer();
        fleet.await().until(() -> countWithHealth("unhealthy") == 1);

        release("good", "--batch=1");
    }

    /** The scenarios that follow have to end these servers. */
    void a_server_that_ignores_sigterm_forks_and_floods_is_replaced() throws Exception {
        release("unruly");
        release("unruly");

        assertThat(fleet.machines())
                .allSatisfy(machine -> assertThat(machine.servers())
                        .as("a server and two workers")
                        .hasSize(3));
    }

    void a_killed_supervisor_leaves_no_second_server() throws Exception {
        ServingMachine machine = fleet.machines().getFirst();
        List<ProcessHandle> former = machine.servers();

        machine.killAndRestartSupervisor();

        fleet.await().until(() -> !former.containsAll(machine.servers()));
        assertThat(machine.servers()).doesNotContainAnyElementsOf(former);
        fleet.await().untilAsserted(this::assertAllAnswer);
    }

    void a_supervisor_that_is_killed_during_the_soak_stops_the_rollout() throws Exception {
        stopsAtTheCanary("tuned", () -> {
            awaitSoak();
            fleet.canary().killAndRestartSupervisor();
        });
    }

    void the_servers_end_with_their_supervisors() {
        for (ServingMachine machine : fleet.machines()) {
            machine.stopSupervisor();

            assertThat(machine.servers()).isEmpty();
        }
    }

    private void release(String model, String... options) throws Exception {
        awaitRelease(fleet.push(model, options));
    }

    private void awaitRelease(Running push) throws Exception {
        fleet.awaitExit(push, 0);
        goodVersion = fleet.newestVersion();
        assertAllAnswer();
    }

    /** Returns the output of the push. */
    private String stopsAtTheCanary(String model, Runnable meanwhile, String... allowed) throws Exception {
        List<List<ProcessHandle>> before = serversByMachine();

        Stream<String> options = Stream.of("--canary=1", "--soak=10m", "--batch=1", "--rollback-on-failure");
        Running push =
                fleet.push(model, Stream.concat(options, Stream.of(allowed)).toArray(String[]::new));
        meanwhile.run();
        fleet.awaitExit(push, 1);

        assertAllAnswer();
        assertThat(serversByMachine())
                .filteredOn(before::contains)
                .as("the servers that were never restarted")
                .hasSize(ServingFleet.SIZE - 1);
        return push.output();
    }

    private List<List<ProcessHandle>> serversByMachine() {
        return fleet.machines().stream().map(ServingMachine::servers).toList();
    }

    private void awaitSoak() {
        fleet.await().until(() -> fleet.rollout().path("soaking").asBoolean(false));
    }

    private void crashNewestVersion() {
        fleet.machines().forEach(machine -> machine.crash(fleet.newestVersion()));
    }

    private long countWithHealth(String status) {
        return fleet.subscribers().stream()
                .filter(line -> line.at("/health/status").asString("").equals(status))
                .count();
    }

    private void assertAllAnswer() throws Exception {
        for (ServingMachine machine : fleet.machines()) machine.assertAnswersFrom(goodVersion);
        assertThat(fleet.rollout().required("version").asInt())
                .as("the tag's version")
                .isEqualTo(goodVersion);
        assertThat(fleet.rollout().required("live").asInt()).as("live machines").isEqualTo(ServingFleet.SIZE);
    }
}
