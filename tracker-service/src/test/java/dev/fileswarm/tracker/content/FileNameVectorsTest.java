package dev.fileswarm.tracker.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One list says for both under which names files are offered. */
class FileNameVectorsTest {
    private static final Path VECTORS = Path.of("..", "docs", "internals", "file-name-vectors.txt");
    private static final String CONTENT = "cd".repeat(32) + "-7";

    private static TestPeer peer;

    @BeforeAll
    static void register() {
        peer = TestPeer.registered(TestTracker.shared().api(), "file-names");
    }

    static List<String> names() throws IOException {
        return of("ok ");
    }

    static List<String> others() throws IOException {
        return of("no ");
    }

    private static List<String> of(String kind) throws IOException {
        return Files.readAllLines(VECTORS).stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> line.substring(kind.length()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("names")
    void names_of_any_language_are_offered_and_come_back_as_they_are(String asInJson) {
        String name = Api.JSON.readValue("\"" + asInJson + "\"", String.class);
        String listed = offer(asInJson).is(200).at("/results/0/name");
        assertThat(listed).isEqualTo(name);
    }

    @ParameterizedTest
    @MethodSource("others")
    void names_that_leave_the_folder_or_cannot_be_seen_or_turn_text_around_are_not(String asInJson) {
        offer(asInJson).isProblem(400, "validation-failed").names("offers[0].name");
    }

    private static Api.Answer offer(String nameInJson) {
        return peer.api()
                .post(
                        "/api/v1/offers",
                        "{\"offers\":[{\"content\":\"" + CONTENT + "\",\"name\":\"" + nameInJson + "\"}]}");
    }
}
