package dev.fileswarm.endtoend;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.fileswarm.endtoend.ServingMachine.Supervisor;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the {@link ServingScenarios}. {@code -Dserving=SERVER} runs all of them with one {@link ModelServer}. */
@Tag("slow")
@Tag("servers")
@Order(2) // long, so it starts early, but after the start-up cache is recorded
class ServingTest {
    enum Extent {
        BAD_VERSIONS,
        ALL
    }

    static List<Arguments> fleets() {
        String requested = System.getProperty("serving");
        if (requested != null)
            return List.of(arguments(
                    ModelServer.named(requested),
                    Supervisor.SUBSCRIBE,
                    Extent.valueOf(System.getProperty("serving.extent", "ALL"))));
        return List.of(
                arguments(ModelServer.STAND_IN, Supervisor.SUBSCRIBE, Extent.ALL),
                arguments(ModelServer.STAND_IN, Supervisor.ATTACH, Extent.ALL));
    }

    @ParameterizedTest
    @MethodSource("fleets")
    @Execution(ExecutionMode.CONCURRENT)
    void live_means_that_the_server_answers(
            ModelServer server, Supervisor supervisor, Extent extent, @TempDir Path folder) throws Exception {
        try (ServingFleet fleet = new ServingFleet(folder, server)) {
            try {
                run(new ServingScenarios(fleet, server), server, supervisor, extent);
            } catch (AssertionError | ConditionTimeoutException e) {
                e.addSuppressed(new AssertionError(server + " under " + supervisor + ":\n" + fleet.describe()));
                throw e;
            }
        }
    }

    private static void run(ServingScenarios scenarios, ModelServer server, Supervisor supervisor, Extent extent)
            throws Exception {
        scenarios.the_first_push_starts_the_servers(supervisor);
        scenarios.a_file_that_does_not_load_stops_at_the_canary();
        scenarios.nonsense_stops_at_the_canary();
        scenarios.a_crash_during_the_soak_stops_at_the_canary();
        if (extent == Extent.ALL) {
            scenarios.a_client_of_nginx_gets_no_error_during_a_rollout();
            scenarios.crashes_after_the_release_show_and_a_rollback_ends_them();
            scenarios.a_frozen_server_whose_check_hangs_is_replaced_by_the_next_version();
            if (server == ModelServer.STAND_IN) scenarios.a_server_that_ignores_sigterm_forks_and_floods_is_replaced();
            scenarios.a_killed_supervisor_leaves_no_second_server();
            scenarios.a_supervisor_that_is_killed_during_the_soak_stops_the_rollout();
        }
        scenarios.the_servers_end_with_their_supervisors();
    }
}
