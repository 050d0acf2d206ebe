package dev.fileswarm.tracker.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.InParallel;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.contract.ContractCheck.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Fills each list, map, object and text of each request in the contract up to the size of a body, and sends it twelve times at once to
 * a tracker with a small heap. A lack of memory ends that tracker, which fails every later case.
 */
@Tag("slow")
@Tag("tracker")
class OversizedBodiesTest {
    private static final Duration QUICK = Duration.ofSeconds(5);
    private static final int AT_ONCE = 12;
    private static final int MAX_ANSWER_CHARS = 32 << 10;

    private static RunningTracker tracker;
    private static ContractCheck contract;
    private static Api ann;
    private static Api operator;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        ProcessBuilder process = RunningTracker.process(data);
        process.environment().put("JAVA_TOOL_OPTIONS", "-Xmx256m -XX:+ExitOnOutOfMemoryError");
        tracker = RunningTracker.start(process);
        contract = ContractCheck.emitted();
        ann = TestPeer.registered(tracker.api(), "ann").api();
        operator = tracker.api()
                .as(Files.readString(TrackerFile.OPERATOR_TOKEN.in(data)).strip());
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @TestFactory
    Stream<DynamicTest> each_is_refused_quickly_and_briefly() {
        return contract.operations().stream()
                .filter(operation -> operation.node().has("requestBody"))
                .flatMap(operation -> cases(
                        operation,
                        operation.node().at("/requestBody/content/application~1json/schema"),
                        operation.id(),
                        UnaryOperator.identity()));
    }

    /** @param around makes a body of a value for this place */
    private static Stream<DynamicTest> cases(
            Operation operation, JsonNode reference, String place, UnaryOperator<String> around) {
        JsonNode schema = contract.resolve(reference);
        int room = roomFor(operation);
        if (schema.has("items")) {
            String element = contract.resolve(schema.get("items")).has("properties") ? "{}" : "null";
            int most = schema.required("maxItems").asInt();
            return Stream.concat(
                    Stream.of(
                            dynamicTest(
                                    place + " beyond its limit",
                                    () -> assertThat(refusal(operation, around.apply(list("null", room / 5))))
                                            .contains(place.substring(place.lastIndexOf('.') + 1), "" + most)),
                            dynamicTest(place + " full of mistakes", () -> {
                                refusal(operation, around.apply(list(element, most)));
                                refusal(operation, around.apply(list(element, room / (element.length() + 1))));
                            })),
                    cases(operation, schema.get("items"), place + "[0]", value -> around.apply("[" + value + "]")));
        }
        if (schema.has("properties"))
            return Stream.concat(
                    Stream.of(dynamicTest(place + " with unknown fields", () -> {
                        assertThat(refusal(operation, around.apply(manyKeys(room))))
                                .contains("unknown-field");
                        assertThat(refusal(operation, around.apply("{\"k\":" + list("\"a\"", room / 4) + "}")))
                                .contains("unknown-field");
                    })),
                    schema.get("properties")
                            .propertyStream()
                            .flatMap(field -> cases(
                                    operation,
                                    field.getValue(),
                                    place + "." + field.getKey(),
                                    value -> around.apply("{\"" + field.getKey() + "\":" + value + "}"))));
        if (schema.has("additionalProperties")) {
            int most = schema.required("maxProperties").asInt();
            return Stream.concat(
                    Stream.of(dynamicTest(place + " with many or long keys", () -> {
                        assertThat(refusal(operation, around.apply(manyKeys(room))))
                                .contains("at most " + most + " entries");
                        assertThat(refusal(operation, around.apply("{\"" + "k".repeat(10_000) + "\":\"\"}")))
                                .contains("malformed-request");
                    })),
                    cases(
                            operation,
                            schema.get("additionalProperties"),
                            place + ".k",
                            value -> around.apply("{\"k\":" + value + "}")));
        }
        return Stream.of(dynamicTest(place + " long or deep", () -> {
            // With one character beyond Latin-1, Java takes two bytes for each.
            refusal(operation, around.apply("\"" + "A".repeat(room) + "€\""));
            refusal(operation, around.apply("[".repeat(Math.min(room, 100_000))));
        }));
    }

    private static String manyKeys(int bytes) {
        StringBuilder map = new StringBuilder("{\"k\":\"\"");
        while (map.length() < bytes) map.append(",\"k").append(map.length()).append("\":\"\"");
        return map + "}";
    }

    private static int roomFor(Operation operation) {
        return switch (operation.id()) {
            case "announce" -> 15_000_000;
            case "putListing", "publishVersion" -> 12_000_000;
            default -> operation.path().matches("/api/v1/(challenges|sessions|peers)") ? 16_000 : 1_000_000;
        };
    }

    private static String list(String element, int size) {
        return "[" + (element + ",").repeat(size - 1) + element + "]";
    }

    private static String refusal(Operation operation, String body) throws Exception {
        String path = operation
                .path()
                .replace("{number}", "1")
                .replace("{content}", "0".repeat(64) + "-1")
                .replace("{tree}", "tree-" + "0".repeat(64) + "-1")
                .replaceAll("\\{\\w+}", "ann");
        Api caller = path.endsWith("/invitations") ? operator : ann;
        Duration before = processorTime();
        String answer =
                caller.send(operation.method(), path, body).is(400).response().body();
        assertThat(processorTime().minus(before)).isLessThan(QUICK);
        assertThat(answer.length()).isLessThan(MAX_ANSWER_CHARS);
        if (body.length() > roomFor(operation) / 2) {
            InParallel.run(Collections.nCopies(
                    AT_ONCE, Executors.callable(() -> sendInCrowd(caller, operation.method(), path, body))));
            ann.get("/api/v1/peers/ann").is(200);
        }
        return answer;
    }

    private static void sendInCrowd(Api caller, String method, String path, String body) {
        try {
            assertThat(caller.send(method, path, body).status()).isIn(400, 429);
        } catch (UncheckedIOException e) {
            // The tracker hangs up on a refused client that is still sending seconds later, as on a busy machine.
            assertThat(e).rootCause().hasMessageMatching("Broken pipe|Connection reset.*|EOF reached.*");
        }
    }

    /** Unlike the time that passes, it does not depend on the other tests that run. */
    private static Duration processorTime() {
        return ProcessHandle.of(tracker.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }
}
