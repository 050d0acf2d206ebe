package dev.fileswarm.load;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** One version that is rolled out, and the times from its publication until the subscribers knew of it. Thread-safe. */
@NullMarked
final class RolloutRound {
    static final String ARTIFACT = "model";

    private final String owner;
    private final int number;
    private final SortedMap<String, String> strategy;
    private final Latencies heard = new Latencies();
    private final Latencies read = new Latencies();
    private final Queue<String> failures;
    private volatile long publishedNanos;

    /** The version's number is also the counter of its tag move. */
    RolloutRound(String owner, int number, Map<String, String> strategy, Queue<String> failures) {
        this.owner = owner;
        this.number = number;
        this.strategy = new TreeMap<>(strategy);
        this.failures = failures;
    }

    String owner() {
        return owner;
    }

    int number() {
        return number;
    }

    String index() {
        return Contents.id(2 * number);
    }

    String body() {
        return Contents.id(2 * number + 1);
    }

    /** Whether an assignment's JSON is about this round. */
    boolean isIn(String json) {
        return json.contains("\"counter\":" + number + ",");
    }

    /** Signs the version and its tag move as docs/internals/artifacts.md specifies, and starts the clock. */
    void publish(Player publisher, Connection connection) throws IOException, GeneralSecurityException {
        String cluster = Requests.field(connection.call(Requests.get("/api/v1/tracker", null)), "trackerId");
        String header = signed("cluster", cluster, "owner", owner, "name", ARTIFACT);
        String tree = "tree-" + index();
        String version =
                signed("number", number, "tree", tree, "body", body(), "size", 1, "files", 1, "time", 0, "message", "");
        String move = signed("tag", "latest", "number", number, "tree", tree, "counter", number)
                + strategy.entrySet().stream()
                        .map(entry -> signed("attribute", entry.getKey(), "value", entry.getValue()))
                        .collect(Collectors.joining());
        String attributes = strategy.entrySet().stream()
                .map(entry -> "\"%s\":\"%s\"".formatted(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining(","));
        String request = """
                {"number":%d,"tree":"%s","body":"%s","size":1,"files":1,"time":"1970-01-01T00:00:00Z","message":"",
                 "signature":"%s","tag":{"name":"latest","counter":%d,"attributes":{%s},"signature":"%s"}}""".formatted(
                        number,
                        tree,
                        body(),
                        publisher.sign("fileswarm-version/1\n" + header + version),
                        number,
                        attributes,
                        publisher.sign("fileswarm-tag/1\n" + header + move));
        publishedNanos = System.nanoTime();
        connection.call(
                Requests.post("/api/v1/artifacts/" + owner + "/" + ARTIFACT + "/versions", publisher.token(), request));
    }

    /** A subscriber got the {@code assignment} event. */
    void heard() {
        heard.add(elapsed().toNanos());
    }

    /** A subscriber read the version from its assignments. */
    void assignmentRead() {
        read.add(elapsed().toNanos());
    }

    void fail(String reason) {
        failures.add(reason);
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - publishedNanos);
    }

    Latencies eventTimes() {
        return heard;
    }

    Latencies assignmentTimes() {
        return read;
    }

    /** The fields of a signed payload. All values are ASCII, so their length is their size. */
    private static String signed(Object... namesAndValues) {
        StringBuilder fields = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String value = namesAndValues[i + 1].toString();
            fields.append("%s %d %s\n".formatted(namesAndValues[i], value.length(), value));
        }
        return fields.toString();
    }
}
