package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** In the same homes, commands print what the release printed, and end with the same status. Lines and JSON fields may be added. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.SECOND)
class ReleasedOutputTest {
    /** Whether these lines appear depends on timing. */
    private static final Set<String> PROGRESS_LINES = Set.of("progress", "hashing");

    /** The fields whose values depend on the run. They must have the released JSON type, or be null. */
    private static final Set<String> VARYING_FIELDS = Set.of(
            "tcpPort", "udpPort", "pid", "links", "seconds", "bytesPerSecond", "wireBytes", "completeCopies", "online");

    /** The same in piped text: ports, links, and a local time with the number of copies after it. */
    private static final String VARYING_TEXT = "(?<=port )\\d+|\\d+ links?$|\\d{4}-\\d\\d-\\d\\d [\\d:]{8} +\\d+";

    private static final String AGENT_VERSION = "(?<=agent version |\"version\":\")[^\"]+";

    @TempDir
    Path folder;

    @Parameter
    Release release;

    @Test
    @Needs(Ability.FILE_MODES)
    void every_released_line_is_still_printed() throws Exception {
        folder = folder.toRealPath();
        ReleasedCluster cluster = new ReleasedCluster(release, folder, "dora", "finn", "hana", "edda");
        try {
            cluster.startAgent("dora");
            cluster.startAgent("finn");
            cluster.awaitDownloads("finn");
            cluster.awaitSubscriptions("finn");
            JsonNode outputs = release.read("outputs.json");
            assertThat(outputs).isNotEmpty();
            for (String peer : List.of("hana", "edda")) {
                if (outputs.valueStream().anyMatch(output -> peerOf(output).equals(peer))) cluster.startAgent(peer);
            }

            SoftAssertions.assertSoftly(softly -> outputs.forEach(output -> compare(cluster, output, softly)));
        } finally {
            cluster.stop();
        }
    }

    private void compare(ReleasedCluster cluster, JsonNode released, SoftAssertions softly) {
        List<String> arguments = texts(released.required("arguments")).toList();
        CommandLineRunner.Ran ran = cluster.commandLine(peerOf(released)).run(arguments.toArray(String[]::new));
        String recordedFolder =
                release.read("recording.json").required("peersFolder").asString();
        List<String> was = texts(released.required("out"))
                .map(line -> portable(line, recordedFolder))
                .toList();
        List<String> is =
                ran.out().lines().map(line -> portable(line, folder.toString())).toList();

        softly.assertThat(ran.status())
                .as("status of %s: %s", arguments, ran.err())
                .isEqualTo(released.required("status").asInt());
        if (arguments.contains("--json")) {
            List<JsonNode> expected = json(was);
            Set<JsonNode> types =
                    Set.copyOf(expected.stream().map(line -> line.get("type")).toList());
            List<JsonNode> actual = json(is).stream()
                    .filter(line -> types.contains(line.get("type")))
                    .toList();
            for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) align(actual.get(i), expected.get(i));
            softly.assertThat(actual).as("%s", arguments).isEqualTo(expected);
        } else if (!was.isEmpty()) {
            softly.assertThat(masked(is)).as("%s", arguments).containsSubsequence(masked(was));
        }
    }

    /** The second release's recording has only finn's commands. */
    private static String peerOf(JsonNode output) {
        return output.path("peer").asString("finn");
    }

    private static Stream<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString);
    }

    private static String portable(String line, String peersFolder) {
        return line.replace(peersFolder, "PEERS")
                .replaceAll("http://127\\.0\\.0\\.1:\\d+", "TRACKER")
                .replaceAll(AGENT_VERSION, "VERSION");
    }

    private static List<String> masked(List<String> lines) {
        return lines.stream().map(line -> line.replaceAll(VARYING_TEXT, "*")).toList();
    }

    private static List<JsonNode> json(List<String> lines) {
        return lines.stream()
                .map(JsonMapper.shared()::readTree)
                .filter(line -> !PROGRESS_LINES.contains(line.required("type").asString()))
                .toList();
    }

    /** Removes the added fields from a value, and gives its varying fields the released values. */
    private static void align(JsonNode actual, JsonNode released) {
        if (actual instanceof ObjectNode object && released.isObject()) {
            object.retain(released.propertyNames());
            released.forEachEntry((name, was) -> {
                JsonNode is = object.path(name);
                boolean isLike = is.isNull() || is.getNodeType() == was.getNodeType();
                if (VARYING_FIELDS.contains(name) && isLike) object.set(name, was);
                else align(is, was);
            });
        } else if (actual.isArray()) {
            for (int i = 0; i < actual.size(); i++) align(actual.get(i), released.path(i));
        }
    }
}
