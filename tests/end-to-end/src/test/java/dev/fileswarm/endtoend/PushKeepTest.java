package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What {@code push --keep} spares for a machine that is still fetching. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("artifacts")
class PushKeepTest {
    private static final String OWNER = "keep-owner";
    private static final String WRITER = "keep-writer";
    private static final String SLOW = "keep-slow";
    private static final String FAST = "keep-fast";
    private static final String ARTIFACT = OWNER + "/kept-steps";

    @TempDir
    Path folder;

    private Network network;
    private int pushes;

    @BeforeEach
    void join(Tracker tracker) {
        network = Network.join(tracker, folder);
        network.peers(OWNER, WRITER, SLOW, FAST);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void a_superseded_download_is_spared_until_it_ends() throws IOException {
        run(OWNER, "writers kept-steps add " + WRITER);
        Path snapshot =
                Path.of(push(WRITER, 4 << 20, "--keep 1").get("servedFrom").asString());
        run(SLOW, "limit --down 16KiB/s");
        subscribe(SLOW);
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(folder.resolve(SLOW + "-srv/versions")).isDirectoryContaining("glob:**.part"));
        // This subscriber makes the later versions good, so that v1 is no rollback target.
        subscribe(FAST);
        for (int i = 0; i < 2; i++) push(OWNER, 1, "--wait --require 50%");

        // The owner sends nothing of v1, so only the tracker can tell it of the download.
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(run(OWNER, "rm kept-steps --keep 1 --dry-run"))
                        .containsPattern("v1 .* being fetched by " + SLOW));
        assertThat(push(WRITER, 1, "--keep 1").at("/pruned/spared").toString()).isEqualTo("[1]");
        assertThat(snapshot).exists();

        run(SLOW, "limit --down off");
        run(OWNER, "rollout status kept-steps --wait");
        assertThat(push(WRITER, 1, "--keep 1").at("/pruned/versions").toString())
                .isEqualTo("[1]");
        assertThat(snapshot).doesNotExist();
    }

    private void subscribe(String machine) {
        run(
                machine,
                "subscribe " + ARTIFACT + " --into",
                folder.resolve(machine + "-srv").toString());
    }

    private JsonNode push(String machine, int sizeBytes, String options) throws IOException {
        Path source = network.folder("step-" + ++pushes);
        Files.move(network.file("weights", sizeBytes, pushes), source.resolve("weights-" + pushes));
        return JsonLines.result(
                run(machine, "push --snapshot --json --allow deletion " + options, source.toString(), ARTIFACT));
    }

    private String run(String machine, String words, String... more) {
        return network.home(machine)
                .run(Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more))
                        .toArray(String[]::new))
                .expect(0)
                .out();
    }
}
