package dev.fileswarm.tracker.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.contract.ContractCheck.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Fills each list, map and text of each request in the contract up to the size of a body, for a tracker with a small heap. */
@Tag("slow")
@Tag("tracker")
@Timeout(120)
class OversizedBodiesTest {
    private static final Duration QUICK = Duration.ofSeconds(5);
    private static final int MAX_ANSWER_CHARS = 32 << 10;

    private static RunningTracker tracker;
    private static ContractCheck contract;
    private static Api ann;
    private static Api operator;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        ProcessBuilder process = RunningTracker.process(data);
        process.environment().put("JAVA_TOOL_OPTIONS", "-Xmx192m -XX:+ExitOnOutOfMemoryError");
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

    @Test
    void many_large_bodies_at_once_do_not_exhaust_the_heap() {
        String body = "{\"announcements\":[{\"map\":\"" + "A".repeat(15_000_000) + "\"}]}";
        try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Integer>> answers = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> ann.post("/api/v1/announcements", body).status(), senders))
                    .limit(8)
                    .toList();
            assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isIn(400, 429));
        }
        ann.get("/api/v1/peers/ann").is(200);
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
            return schema.get("properties")
                    .propertyStream()
                    .flatMap(field -> cases(
                            operation,
                            field.getValue(),
                            place + "." + field.getKey(),
                            value -> around.apply("{\"" + field.getKey() + "\":" + value + "}")));
        if (schema.has("additionalProperties"))
            return Stream.of(dynamicTest(place + " with many keys", () -> {
                StringBuilder map = new StringBuilder("{\"k\":\"\"");
                while (map.length() < room)
                    map.append(",\"k").append(map.length()).append("\":\"\"");
                refusal(operation, around.apply(map + "}"));
            }));
        return Stream.of(dynamicTest(place + " long or deep", () -> {
            refusal(operation, around.apply("\"" + "A".repeat(room) + "\""));
            refusal(operation, around.apply("[".repeat(Math.min(room, 100_000))));
        }));
    }

    private static int roomFor(Operation operation) {
        return switch (operation.id()) {
            case "announce" -> 15_000_000;
            case "putListing" -> 12_000_000;
            default -> operation.path().matches("/api/v1/(challenges|sessions|peers)") ? 16_000 : 1_000_000;
        };
    }

    private static String list(String element, int size) {
        return "[" + (element + ",").repeat(size - 1) + element + "]";
    }

    private static String refusal(Operation operation, String body) {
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
        return answer;
    }

    /** Unlike the time that passes, it does not depend on the other tests that run. */
    private static Duration processorTime() {
        return ProcessHandle.of(tracker.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }
}
