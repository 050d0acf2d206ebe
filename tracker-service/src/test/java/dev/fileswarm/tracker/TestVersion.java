package dev.fileswarm.tracker;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A version as a client publishes it. Written from docs/internals/artifacts.md alone. */
public record TestVersion(
        TestPeer owner,
        String name,
        long number,
        long counter,
        String index,
        String body,
        String message,
        Map<String, String> attributes,
        String tag,
        TestPeer signer) {
    private static final Instant TIME = Instant.parse("2026-09-21T14:13:20.123Z");

    /** A version with a fresh tree, whose counter equals its number. */
    public static TestVersion of(TestPeer owner, String name, long number) {
        return new TestVersion(
                owner,
                name,
                number,
                number,
                TestContents.fresh(300),
                TestContents.fresh(1_000_000),
                "",
                Map.of(),
                "latest",
                owner);
    }

    public static String path(String owner, String name) {
        return "/api/v1/artifacts/" + owner + "/"
                + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    public TestVersion withCounter(long other) {
        return new TestVersion(owner, name, number, other, index, body, message, attributes, tag, signer);
    }

    public TestVersion withBody(String other) {
        return new TestVersion(owner, name, number, counter, index, other, message, attributes, tag, signer);
    }

    public TestVersion withMessage(String other) {
        return new TestVersion(owner, name, number, counter, index, body, other, attributes, tag, signer);
    }

    public TestVersion withAttributes(Map<String, String> other) {
        return new TestVersion(owner, name, number, counter, index, body, message, other, tag, signer);
    }

    public TestVersion withTag(String other) {
        return new TestVersion(owner, name, number, counter, index, body, message, attributes, other, signer);
    }

    /** The version as a writer publishes it, or moves a tag to it. */
    public TestVersion by(TestPeer writer) {
        return new TestVersion(
                owner, name, number, counter, index, body, message, Map.of("writer", writer.name()), tag, writer);
    }

    public String tree() {
        return "tree-" + index;
    }

    /** The path of the artifact. */
    public String path() {
        return path(owner.name(), name);
    }

    public Api.Answer publish() {
        return send(request());
    }

    public Api.Answer send(Map<String, Object> request) {
        return signer.api().post(path() + "/versions", request);
    }

    public Map<String, Object> request() {
        long size = Math.min(9, Long.parseLong(body.split("-", -1)[1]));
        int files = size == 0 ? 0 : 1;
        String version = fields(
                "number",
                number,
                "tree",
                tree(),
                "body",
                body,
                "size",
                size,
                "files",
                files,
                "time",
                TIME.toEpochMilli(),
                "message",
                message);
        return Api.body(
                "number",
                number,
                "tree",
                tree(),
                "body",
                body,
                "size",
                size,
                "files",
                files,
                "time",
                TIME.toString(),
                "message",
                message,
                "attributes",
                attributes,
                "signature",
                signer.sign("fileswarm-version/1\n" + header() + version + signed(attributes)),
                "tag",
                Api.body(
                        "name",
                        tag,
                        "counter",
                        counter,
                        "attributes",
                        attribution(),
                        "signature",
                        signMove(tag, counter, attribution())));
    }

    /** Moves a tag to this version, which must have been published. */
    public Api.Answer moveTag(String tagName, long tagCounter) {
        return signer.api().send("PUT", path() + "/tags/" + tagName, moveRequest(tagName, tagCounter, attribution()));
    }

    public Map<String, Object> moveRequest(String tagName, long tagCounter, Map<String, String> tagAttributes) {
        return Api.body(
                "number",
                number,
                "counter",
                tagCounter,
                "attributes",
                tagAttributes,
                "signature",
                signMove(tagName, tagCounter, tagAttributes));
    }

    private String signMove(String tagName, long tagCounter, Map<String, String> tagAttributes) {
        String move = fields("tag", tagName, "number", number, "tree", tree(), "counter", tagCounter);
        return signer.sign("fileswarm-tag/1\n" + header() + move + signed(tagAttributes));
    }

    private Map<String, String> attribution() {
        return signer.equals(owner) ? Map.of() : Map.of("writer", signer.name());
    }

    private String header() {
        return fields("cluster", owner.trackerId(), "owner", owner.name().toLowerCase(Locale.ROOT), "name", name);
    }

    private static String signed(Map<String, String> attributes) {
        return new TreeMap<>(attributes)
                .entrySet().stream()
                        .map(entry -> fields("attribute", entry.getKey(), "value", entry.getValue()))
                        .collect(Collectors.joining());
    }

    public static String fields(Object... namesAndValues) {
        return Api.body(namesAndValues).entrySet().stream()
                .map(field -> "%s %d %s\n"
                        .formatted(
                                field.getKey(),
                                field.getValue().toString().getBytes(StandardCharsets.UTF_8).length,
                                field.getValue()))
                .collect(Collectors.joining());
    }
}
