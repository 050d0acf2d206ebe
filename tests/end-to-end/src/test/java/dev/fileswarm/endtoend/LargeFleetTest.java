package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What agents hear from a tracker with more than 100 event streams. */
@Tag("slow")
@Tag("rollouts")
class LargeFleetTest {
    private final List<Stream<String>> streams = new ArrayList<>();
    private Network network;

    @BeforeEach
    void start(@TempDir Path folder) {
        network = Network.start(folder);
    }

    @AfterEach
    void stop() {
        streams.forEach(Stream::close);
        network.close();
    }

    @Test
    void an_agent_hears_only_of_machines_with_offers_until_a_user_watches() throws Exception {
        Running anna = network.peer("anna");
        Running ben = network.peer("ben");
        awaitStream("anna", anna);
        awaitStream("ben", ben);
        crowdTheTracker();
        awaitStream("anna", anna);

        join("quiet");
        RestPeer sharer = join("sharer");
        sharer.offer(List.of("notes.txt"));
        anna.await("sharer offers notes.txt");
        sharer.send("DELETE", "/sessions/current", Map.of());
        anna.await("sharer is offline");
        assertThat(anna.output()).doesNotContain("quiet is online");
        assertThat(streams.getLast().anyMatch(line -> line.contains("\"name\":\"quiet\"")))
                .as("an earlier agent hears of every machine")
                .isTrue();

        Running inbox = network.home("ben").start("inbox", "--follow", "--all");
        // A machine that joins while the stream is being replaced is in the list that the agent reads then, and is no
        // news.
        for (int i = 0; i < 300 && !inbox.output().contains("late-"); i++) {
            join("late-" + i);
            assertThat(inbox.endsWithin(100)).isFalse();
        }
        assertThat(inbox.output()).containsPattern("late-\\d+ is online").doesNotContain("quiet is online");

        network.peer("cleo");
        Path file = network.file("data.bin", 1_000, 1);
        network.home("cleo").run("offer", file.toString()).expect(0);
        anna.await("cleo offers data.bin");
        String content = join("reader")
                .send("GET", "/offers?name=data.bin", Map.of())
                .at("/items/0/content")
                .asString();
        network.tracker().stop();
        assertThat(network.home("anna").run("list", "--cached").out())
                .contains("data.bin")
                .doesNotContain("notes.txt");
        Path copy = network.folder("copies").resolve("data.bin");
        network.home("anna").run("get", content, "-o", copy.toString()).expect(0);
        assertThat(copy).hasSameBinaryContentAs(file);
    }

    private void crowdTheTracker() throws IOException, InterruptedException {
        for (int i = 0; i < 101; i++) streams.add(join("earlier-" + i).events());
    }

    /** Offers files until the agent reports one. Those from before its first reading of the list are no news to it. */
    private void awaitStream(String name, Running agent) {
        RestPeer probe = join(name + "-probe-" + streams.size());
        for (int i = 0; i < 100 && !agent.output().contains(probe.name() + " offers"); i++) {
            probe.offer(List.of("probe-" + i));
            assertThat(agent.endsWithin(400)).isFalse();
        }
        agent.await(probe.name() + " offers");
    }

    private RestPeer join(String name) {
        return RestPeer.register(network.trackerUrl(), name);
    }
}
