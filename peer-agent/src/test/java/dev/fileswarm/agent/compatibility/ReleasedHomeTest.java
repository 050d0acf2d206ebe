package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.transfer.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Today's agent opens the homes that the released agent wrote. bob offers five files of 4096 bytes. ann has finished
 * one of them, and has two of the four chunks of each of the others.
 */
class ReleasedHomeTest {
    private static final List<String> UNFINISHED = List.of("failed.bin", "partial.bin", "paused.bin", "running.bin");

    @TempDir
    Path folder;

    private final Map<String, Thread> agents = new LinkedHashMap<>();
    private FakeTracker tracker;

    @BeforeEach
    void copyPeersAndStartTracker() throws Exception {
        ReleasedPeers.copyTo(folder);
        tracker = ReleasedPeers.startTracker();
    }

    @AfterEach
    void stopAgentsAndTracker() throws InterruptedException {
        agents.keySet().forEach(peer -> commandLine(peer).run("stop"));
        for (Thread agent : agents.values()) agent.join();
        tracker.close();
    }

    @Test
    void downloads_keep_their_state_and_progress() {
        assertThat(fields(run("ann", "downloads"), "download", "name", "state", "bytes"))
                .containsExactly(
                        "failed.bin failed 2048",
                        "finished.bin finished 4096",
                        "partial.bin partial 2048",
                        "paused.bin paused 2048",
                        "running.bin running 2048");
    }

    @Test
    void the_cached_file_list_is_kept() {
        assertThat(fields(run("bob", "list", "--cached"), "file", "owner", "file"))
                .contains("ann notes.txt", "bob finished.bin");
    }

    @Test
    void blocks_and_unread_messages_are_kept() {
        startAgent("ann");

        assertThat(fields(run("ann", "blocks"), "block", "name")).containsExactly("eve");
        List<JsonNode> inbox = run("ann", "inbox");
        assertThat(fields(inbox, "message", "from", "broadcast", "text"))
                .containsExactly("bob false the files are ready", "bob true lunch at noon");
        assertThat(fields(inbox, "private-text", "peer", "text")).containsExactly("bob for your eyes only");
    }

    @Test
    void offers_are_listed_again_and_served() {
        startAgent("ann");
        startAgent("bob");
        Await.until(() ->
                !tracker.offersOf("ann").isEmpty() && tracker.offersOf("bob").size() == 5);

        List<String> released = new ArrayList<>();
        for (JsonNode offer : ReleasedPeers.releasedResponse("/api/v1/offers").required("items")) {
            released.add(join(offer, "owner", "name", "content"));
        }
        assertThat(fields(run("bob", "list"), "file", "owner", "file", "content"))
                .containsExactlyInAnyOrderElementsOf(released);
        run("bob", "get", "notes.txt", "--into", folder.toString(), "--give-up-after", "20");
        assertThat(folder.resolve("notes.txt")).hasSameBinaryContentAs(folder.resolve("ann/shared/notes.txt"));
    }

    @Test
    void unfinished_downloads_resume_and_fetch_only_the_missing_chunks() {
        startAgent("bob");
        Await.until(() -> tracker.offersOf("bob").size() == 5);
        startAgent("ann"); // goes on with running.bin by itself
        run("ann", "resume", "failed.bin", "partial.bin", "paused.bin");
        Await.until(() -> {
            var states = fields(run("ann", "downloads"), "download", "state");
            // failed.bin still gives up after a second, in which a busy machine may not reach bob.
            if (states.contains("failed")) run("ann", "resume", "failed.bin");
            return states.stream().allMatch("finished"::equals);
        });

        for (String name : UNFINISHED) {
            assertThat(folder.resolve("ann/downloads").resolve(name))
                    .hasSameBinaryContentAs(folder.resolve("bob/shared").resolve(name));
        }
        assertThat(run("ann", "downloads"))
                .filteredOn(line -> UNFINISHED.contains(line.path("name").asString("")))
                .extracting(download -> join(download.required("report"), "bytes", "duplicateBytes"))
                .containsExactly("2048 0", "2048 0", "2048 0", "2048 0");
    }

    /** The name is left out, so that the agent has to find it in the released settings. */
    private void startAgent(String peer) {
        agents.put(peer, Thread.startVirtualThread(() -> commandLine(peer).run("peer", "--bind", "127.0.0.1")));
        Await.until(() -> commandLine(peer).run("status", "--json").out().contains("\"trackerState\":\"connected\""));
    }

    private CommandLineRunner commandLine(String peer) {
        return new CommandLineRunner(folder)
                .with("FILESWARM_HOME", folder.resolve(peer).resolve("home").toString())
                .with("FILESWARM_TRACKER", tracker.url());
    }

    /** Runs a command that must succeed, and returns its JSON lines. */
    private List<JsonNode> run(String peer, String... arguments) {
        List<String> words = new ArrayList<>(List.of("--json"));
        words.addAll(List.of(arguments));
        CommandLineRunner.Ran ran = commandLine(peer).run(words.toArray(String[]::new));
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out().lines().map(JsonMapper.shared()::readTree).toList();
    }

    /** For each line of the given type, the values of the named fields, joined by spaces. */
    private static List<String> fields(List<JsonNode> lines, String type, String... names) {
        return lines.stream()
                .filter(line -> line.required("type").asString().equals(type))
                .map(line -> join(line, names))
                .toList();
    }

    private static String join(JsonNode object, String... names) {
        return Arrays.stream(names)
                .map(name -> object.required(name).asString())
                .collect(Collectors.joining(" "));
    }
}
