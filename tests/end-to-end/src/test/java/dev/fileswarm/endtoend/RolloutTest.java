package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** One artifact's life on three machines. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("rollouts")
@Tag("story")
class RolloutTest {
    private static final List<String> NODES = List.of("rho-1", "rho-2", "rho-3");

    /** Logs the versions that all machines have on disk, and fails for a version that has a file {@code broken}. */
    private static final String HOOK =
            "echo $FILESWARM_VERSION $(ls -d ../*/versions/$FILESWARM_VERSION | wc -l) >>../hooks;"
                    + " [ ! -e current/broken ] || { echo cannot start; exit 1; }";

    @TempDir
    Path folder;

    private Network network;
    private Fileswarm rita;
    private Path source;
    private Path machines;

    @Test
    void versions_reach_every_machine_and_failures_stop_at_the_canary(Tracker tracker) throws IOException {
        try (Network joined = Network.join(tracker, folder)) {
            network = joined;
            rita = network.home("rita");
            machines = network.folder("machines");
            source = network.file("app/weights", 2 << 20, 1).getParent();
            List<Running> peers = network.peers("rita", "rho-1", "rho-2", "rho-3");
            for (String node : NODES) {
                network.home(node)
                        .run(
                                "subscribe",
                                "rita/app",
                                "--into",
                                machines.resolve(node).toString(),
                                "--on-update",
                                HOOK)
                        .expect(0);
            }

            push("one", "--wait").expect(0);
            assertLive(1);

            a_failed_canary_halts_the_others();
            together_stages_everywhere_first();
            a_rollback_moves_no_data();
            a_writer_pushes_under_its_own_key();
            a_machine_that_was_off_catches_up_without_the_publisher(peers.getFirst(), peers.getLast());
        }
    }

    private void a_failed_canary_halts_the_others() throws IOException {
        Files.createFile(source.resolve("broken"));

        Fileswarm.Result halted = push("two", "--canary", "1", "--wait").expect(1);

        assertThat(halted.out() + halted.err()).contains("cannot start");
        assertThat(hookRuns("v2")).hasSize(1);
        assertLive(1);
        Path copy = folder.resolve("copy");
        rita.run("get", "rita/app", "-o", copy.toString()).expect(0);
        assertThat(copy.resolve("name")).hasContent("one");

        rita.run("rollout", "retry", "app", "--wait").expect(1);
        assertThat(hookRuns("v2")).hasSize(2);
        Files.delete(source.resolve("broken"));
    }

    private void together_stages_everywhere_first() throws IOException {
        network.home("rho-1").run("limit", "--down", "1MB/s").expect(0);
        network.file("app/more", 1 << 20, 2);

        push("three", "--together", "--wait").expect(0);

        assertThat(hookRuns("v3")).containsExactly("v3 3", "v3 3", "v3 3");
        assertLive(3);
    }

    private void a_rollback_moves_no_data() throws IOException {
        long uploaded = uploadedBytes();

        rita.run("rollback", "app", "--wait").expect(0);

        assertLive(1);
        assertThat(uploadedBytes()).isEqualTo(uploaded);
    }

    private long uploadedBytes() {
        return JsonLines.result(rita.run("status", "--json").expect(0).out())
                .path("uploadedBytes")
                .asLong();
    }

    private void a_writer_pushes_under_its_own_key() throws IOException {
        Files.writeString(source.resolve("name"), "four");
        String[] push = {"push", source.toString(), "rita/app", "--wait"};
        network.home("rho-2").run(push).expect(4);

        rita.run("writers", "app", "add", "rho-2").expect(0);
        network.home("rho-2").run(push).expect(0);

        assertLive(4);
    }

    private void a_machine_that_was_off_catches_up_without_the_publisher(Running publisher, Running lastNode)
            throws IOException {
        lastNode.stop();
        // The owner replaces the writer's version on purpose.
        Fileswarm.Result pushed = push("five", "--wait", "--allow", "stale").expect(0);
        assertThat(pushed.out() + pushed.err()).containsPattern("offline.*rho-3|rho-3.*offline");
        push("five", "--wait", "--require", "all", "--timeout", "1s").expect(1);
        publisher.stop();

        network.peer("rho-3");

        await().atMost(Fileswarm.TIMEOUT).until(() -> hookRuns("v5").size() == NODES.size());
        assertLive(5);
        KillPayload.assertSame(source, machines.resolve("rho-3/current").toRealPath(), "the late machine");
    }

    private Fileswarm.Result push(String name, String... options) throws IOException {
        Files.writeString(source.resolve("name"), name);
        return rita.run(Stream.concat(Stream.of("push", source.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private void assertLive(int version) throws IOException {
        for (String node : NODES) {
            assertThat(Files.readSymbolicLink(machines.resolve(node).resolve("current")))
                    .as(node)
                    .hasToString("versions/v" + version);
        }
    }

    private List<String> hookRuns(String version) throws IOException {
        return Files.readAllLines(machines.resolve("hooks")).stream()
                .filter(line -> line.startsWith(version + " "))
                .toList();
    }
}
