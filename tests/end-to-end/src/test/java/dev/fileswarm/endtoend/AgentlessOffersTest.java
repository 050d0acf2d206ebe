package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Offers made with plain REST calls, which no agent serves. */
@Tag("slow")
@Tag("offers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedTracker.class)
class AgentlessOffersTest {
    private static final String UNSERVED = "a9".repeat(32) + "-9";
    private static final String EXPLANATION = "no agent serves this offer";

    private Network network;
    private RestPeer script;
    private Fileswarm owner;
    private Fileswarm reader;

    @BeforeAll
    void startNetwork(Tracker tracker, @TempDir Path folder) {
        network = Network.join(tracker, folder);
        network.peer("agnes");
        owner = network.home("agnes");
        reader = network.home("agron");
        reader.run("register", "agron").expect(0);
        reader.start("gateway", "--port", "0").await("is online at ");
        script = RestPeer.register(network.trackerUrl(), "ag-script");
    }

    @AfterAll
    void endNetwork() {
        script.send("DELETE", "/peers/ag-script", null);
        network.close();
    }

    @Test
    void the_offer_is_marked_where_it_is_made_and_listed() {
        assertThat(offer("agmarked.txt", UNSERVED).path("warning").asString()).contains("No agent", "fileswarm offer");

        assertThat(reader.run("search", "agmarked", "--json").expect(0).out()).contains("\"agentless\":true");
        Fileswarm.Result piped = reader.run("list", "--all").expect(0);
        assertThat(piped.out()).contains("agmarked.txt").doesNotContain("no agent");
        assertThat(piped.err()).contains("no agent serves the offers of");
    }

    @Test
    void a_download_by_id_explains_its_wait() throws IOException {
        offer("agmissing.txt", UNSERVED);
        String into = network.folder("missing").toString();

        reader.start("get", UNSERVED, "-o", into + "/agmissing.txt", "--json").await(EXPLANATION);
        reader.run("cancel", "agmissing.txt").expect(0);
    }

    @Test
    void a_download_explains_its_wait_and_ends_once_an_agent_offers_the_file() throws IOException {
        Path file = network.file("aglate.bin", 1_234, 831);
        offer("aglate.bin", owner.run("id", file.toString()).expect(0).out().split("\\s+", 2)[0]);
        Path into = network.folder("late");

        Running get = reader.start("get", "aglate.bin", "--into", into.toString());
        get.await(EXPLANATION);
        owner.run("offer", file.toString()).expect(0);

        get.await("seeding while");
        assertThat(into.resolve("aglate.bin")).hasSameBinaryContentAs(file);
    }

    @Test
    void a_served_file_keeps_its_name() throws IOException {
        Path file = Files.writeString(network.folder("real").resolve("agsame.txt"), "served by agnes");
        owner.run("offer", file.toString()).expect(0);
        offer("agsame.txt", UNSERVED);
        offer("agsame.other", UNSERVED);
        Path byName = network.folder("by-name");
        Path byPattern = network.folder("by-pattern");

        reader.run("get", "agsame.txt", "--into", byName.toString()).expect(0);
        script.send("POST", "/peers/ag-script/heartbeat", Map.of());
        assertThat(reader.run("get", "agsame.*", "--into", byPattern.toString())
                        .expect(0)
                        .err())
                .contains("skipping the offers of ag-script");

        assertThat(byName.resolve("agsame.txt")).hasSameBinaryContentAs(file);
        assertThat(byPattern.resolve("agsame.txt")).hasSameBinaryContentAs(file);
        URI link = URI.create(reader.run("link", "agsame.txt").expect(0).out().strip());
        assertThat(RestPeer.fetch(HttpRequest.newBuilder(link.resolve("/files/agsame.txt")))
                        .body())
                .isEqualTo("served by agnes");
    }

    @Test
    void the_error_for_a_malformed_id_names_the_command_that_prints_ids() {
        assertThat(script.request("POST", "/offers", offerOf("a.txt", "abc")).body())
                .contains("bad-content-id", "fileswarm id FILE");
        assertThat(script.request("GET", "/contents/abc", null).body()).contains("fileswarm id FILE");
        assertThat(reader.run("get", UNSERVED + "x").expect(2).err()).contains(" id FILE");
    }

    /** Also renews the lease, which is shorter than these tests on a busy machine. */
    private JsonNode offer(String name, String content) {
        script.send("POST", "/peers/ag-script/heartbeat", Map.of());
        return script.send("POST", "/offers", offerOf(name, content));
    }

    private static Map<String, Object> offerOf(String name, String content) {
        return Map.of("offers", List.of(Map.of("name", name, "content", content)));
    }
}
