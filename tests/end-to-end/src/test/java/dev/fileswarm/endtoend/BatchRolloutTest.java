package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts in batches on six machines, judged by the log that their hooks write. */
@Tag("slow")
@Tag("rollouts")
class BatchRolloutTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4", "node-5", "node-6");

    /** Logs its start and end, waits while a file {@code hold} exists, and fails if there is a file {@code fail-VERSION}. */
    private static final String HOOK =
            "echo start $FILESWARM_VERSION >>../hooks; while [ -e ../hold ]; do sleep 0.05; done;"
                    + " echo end >>../hooks; [ ! -e ../fail-$FILESWARM_VERSION ]";

    @TempDir
    Path folder;

    private Network network;
    private Path machines;
    private Path source;

    @Test
    void a_fleet_never_exceeds_the_batch_or_passes_a_failure() throws Exception {
        try (Network started = Network.start(folder)) {
            network = started;
            machines = network.folder("machines");
            source = network.folder("app");
            network.peer("anna");
            network.peers(NODES.toArray(String[]::new));
            NODES.subList(0, 5).forEach(this::subscribe);
            push(1, "--batch 2 --wait").expect(0);
            push(2, "--batch 40% --wait").expect(0);

            a_pause_holds_all_but_the_canaries_and_a_new_machine_gets_the_former_version();
            places_in_the_batch_outlast_a_restart_of_the_tracker();
            a_failure_halts_the_rest();
            rollbacks_keep_the_batch_and_go_past_failures();
            assertThat(mostHooksAtOnce()).isEqualTo(2);
            only_unneeded_versions_are_removed();
            an_import_takes_a_strategy();
        }
    }

    private void a_pause_holds_all_but_the_canaries_and_a_new_machine_gets_the_former_version() throws IOException {
        String strategy = "--canary @first --pause --batch 2 --wait --require canaries";
        assertThat(push(3, strategy).expect(3).err()).contains("no machine in @first subscribes to anna/app");
        String token = network.tracker().operatorToken();
        network.home("anna")
                .with("FILESWARM_OPERATOR_TOKEN", token)
                .run("admin", "group", "add", "first", "node-4")
                .expect(0);
        push(3, strategy).expect(0);
        subscribe("node-6");

        await().atMost(Fileswarm.TIMEOUT)
                .until(() -> hookRuns(2) == 6
                        && 2 * (hookRuns(1) + hookRuns(2) + hookRuns(3))
                                == hookLog().size());
        assertThat(running(3)).containsExactly("node-4");
        assertThat(anna("rollout list").expect(0).out()).containsPattern("anna/app:latest +v3 +paused +1/6");
    }

    private void places_in_the_batch_outlast_a_restart_of_the_tracker() throws IOException {
        Path hold = Files.createFile(machines.resolve("hold"));
        anna("rollout promote app").expect(0);
        await().atMost(Fileswarm.TIMEOUT).until(() -> hookRuns(3) >= 3);

        network.tracker().stop();
        network.startTrackerAgain();

        assertThat(JsonLines.of(anna("rollout status app --json").expect(0).out()))
                .filteredOn(line -> line.path("switching").asBoolean(false))
                .hasSize(2);
        Files.delete(hold);
        anna("rollout status app --wait").expect(0);
        assertThat(running(3)).isEqualTo(NODES);
    }

    private void a_failure_halts_the_rest() throws IOException {
        push(4, "--canary 3 --batch 1 --pause --wait --require canaries").expect(0);
        Files.createFile(machines.resolve("fail-v4"));

        assertThat(anna("rollout promote app --wait").expect(1).err()).contains("is halted");

        assertThat(hookRuns(4)).isEqualTo(4);
        assertThat(running(4)).hasSize(3);
    }

    private void rollbacks_keep_the_batch_and_go_past_failures() throws IOException {
        Files.createFile(machines.resolve("fail-v2"));
        anna("rollback app --wait").expect(0);
        assertThat(running(3)).isEqualTo(NODES);
        assertThat(anna("rollback app").expect(1).err()).contains("go back to v2", "--further");

        assertThat(anna("rollback app --further --wait").expect(1).err()).contains("failed on 6 of 6");

        assertThat(anna("rollout history app").expect(0).out().lines().skip(1).limit(3))
                .satisfiesExactly(
                        line -> assertThat(line).matches("v2 +failed +0/6 +6 +anna .* rollback, batch 1"),
                        line -> assertThat(line).matches("v3 +rolled-back +6/6 +0 +anna .* rollback, batch 1"),
                        line -> assertThat(line).matches("v4 +halted +3/6 +1 +anna .* canary 3, pause, batch 1"));
    }

    private void only_unneeded_versions_are_removed() throws IOException {
        Files.writeString(source.resolve("name"), "beta");
        network.home("anna").run("push", source.toString(), "app:beta").expect(0);
        assertThat(anna("rm app --keep 1 --dry-run").expect(0).out())
                .containsPattern("v4 .* remove")
                .containsPattern("v3 .* live on node-1")
                .containsPattern("v2 .* tagged latest")
                .containsPattern("v1 .* rollback target");
        assertThat(snapshots()).isEqualTo(4);

        anna("rm app --keep 1").expect(0);

        assertThat(anna("versions app").expect(0).out().lines().skip(1))
                .map(line -> line.substring(0, 2))
                .containsExactly("v5", "v3", "v2", "v1");
        assertThat(snapshots()).isEqualTo(3);
    }

    private void an_import_takes_a_strategy() throws IOException, NoSuchAlgorithmException {
        for (String node : NODES.subList(0, 2))
            network.home(node)
                    .run(
                            "subscribe",
                            "anna/models--org--m",
                            "--into",
                            folder.resolve("hub-" + node).toString())
                    .expect(0);
        try (StandInHub hub = new StandInHub()) {
            hub.add("org/m", Map.of("config.json", StandInHub.bytes("{}")));
            Fileswarm importer = hub.usedBy(network.home("anna"));

            assertThat(importer.run(
                                    "import",
                                    "hf://org/m",
                                    "--batch",
                                    "1",
                                    "--pause",
                                    "--wait",
                                    "--require",
                                    "canaries")
                            .expect(0)
                            .out())
                    .contains("live on 1 of 2");
            importer.run("import", "hf://org/m").expect(0);
            assertThat(anna("rollout list models--org--m").out()).contains("paused");
            importer.run("import", "hf://org/m", "--batch", "1", "--wait").expect(0);
            importer.awaitSearchable("anna/models--org--m/config.json");
        }
    }

    private void subscribe(String node) {
        network.home(node)
                .run("subscribe", "anna/app", "--into", machines.resolve(node).toString(), "--on-update", HOOK)
                .expect(0);
    }

    private Fileswarm.Result push(int version, String options) throws IOException {
        Files.writeString(source.resolve("name"), "x".repeat(version));
        return network.home("anna")
                .run(Stream.concat(
                                Stream.of("push", source.toString(), "--snapshot"), Stream.of(options.split(" ", -1)))
                        .toArray(String[]::new));
    }

    private Fileswarm.Result anna(String command) {
        return network.home("anna").run(command.split(" ", -1));
    }

    private List<String> running(int version) throws IOException {
        List<String> nodes = new ArrayList<>();
        for (String node : NODES) {
            if (Files.readSymbolicLink(machines.resolve(node + "/current")).endsWith("v" + version)) nodes.add(node);
        }
        return nodes;
    }

    private long snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("anna/store"))) {
            return files.filter(file -> file.endsWith("name")).count();
        }
    }

    private List<String> hookLog() throws IOException {
        return Files.readAllLines(machines.resolve("hooks"));
    }

    private int hookRuns(int version) throws IOException {
        return Collections.frequency(hookLog(), "start v" + version);
    }

    private int mostHooksAtOnce() throws IOException {
        int running = 0;
        int most = 0;
        for (String line : hookLog()) {
            running += line.equals("end") ? -1 : 1;
            most = Math.max(most, running);
        }
        return most;
    }
}
