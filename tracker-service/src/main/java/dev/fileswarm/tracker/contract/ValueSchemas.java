package dev.fileswarm.tracker.contract;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.tracker.shared.Cursor;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * States in JSON Schema the rules that the tracker's value types enforce. Each method constrains the given schema.
 *
 * <p>Unicode properties appear only below {@code not}: Swagger UI checks a top-level pattern without Unicode support, and
 * would refuse valid input.
 */
@NullMarked
final class ValueSchemas {
    private static final String ROOT = "[0-9a-f]{64}";
    private static final String POSITIVE = "[1-9][0-9]{0,15}";
    private static final String EMPTY_CONTENT = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0";

    /** Control characters, line separators and bidirectional controls. */
    private static final String CONTROLS = "\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069";

    private static final String INVISIBLE_NAME = "^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\u3164\\uFFA0]*$";
    private static final int MAX_NAME_LENGTH = 255;
    private static final int MAX_MESSAGE_LENGTH = 4_096;
    private static final int MAX_VERSION_MESSAGE_LENGTH = 1_000;
    private static final int MAX_ATTRIBUTES = 8;
    private static final int MAX_WATCHED = 100;
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;
    private static final int MAX_PORT = 65_535;

    private ValueSchemas() {}

    static void peerName(Schema<?> schema) {
        require(schema, PeerName.FORM);
        forbid(
                schema,
                PeerName.RESERVED.stream()
                        .sorted()
                        .map(ValueSchemas::anyCase)
                        .collect(Collectors.joining("|", "^(", ")$")));
    }

    /** The syntax only. A pattern cannot express which chunk layouts fit a size. */
    static void contentId(Schema<?> schema) {
        require(schema, ROOT + "-" + POSITIVE + "(-[cn]" + POSITIVE + ")?|" + EMPTY_CONTENT);
    }

    static void treeId(Schema<?> schema) {
        require(schema, "tree-(" + ROOT + "-" + POSITIVE + "(-change)?|" + EMPTY_CONTENT + ")");
    }

    static void fileName(Schema<?> schema) {
        require(schema, "[^/" + CONTROLS + "]+");
        forbid(schema, "^\\.\\.?$|" + INVISIBLE_NAME);
        schema.setMaxLength(MAX_NAME_LENGTH);
    }

    static void artifactName(Schema<?> schema) {
        require(schema, "[^/:\\\\*?%;" + CONTROLS + "]+");
        forbid(schema, "^[.\\p{Z}]|\\p{Z}$|" + INVISIBLE_NAME);
        schema.setMaxLength(MAX_NAME_LENGTH);
    }

    /** A list of {@code OWNER/NAME}. */
    static void watchlist(Schema<?> schema) {
        schema.setMaxItems(MAX_WATCHED);
        require(schema.getItems(), PeerName.FORM + "/[^/:\\\\*?%;" + CONTROLS + "]{1,255}");
        forbid(schema.getItems(), "/[.\\p{Z}]|\\p{Z}$");
    }

    /** A tag must not look like a version number. */
    static void tagName(Schema<?> schema) {
        require(schema, Reference.Tag.FORM);
        forbid(schema, "^v[0-9]+$");
    }

    static void tagNameOrAll(Schema<?> schema) {
        tagName(schema);
        require(schema, "\\*|" + Reference.Tag.FORM);
    }

    /** A query is blank, or contains a letter or digit. */
    static void searchQuery(Schema<?> schema) {
        forbid(schema, "^\\s*[^\\p{L}\\p{N}\\s][^\\p{L}\\p{N}]*$");
    }

    static void messageText(Schema<?> schema) {
        require(schema, "[^\\x00]+");
        forbid(schema, "^[\\p{Z}\\p{Cc}\\p{Cf}]*$");
        schema.setMaxLength(MAX_MESSAGE_LENGTH);
    }

    static void versionMessage(Schema<?> schema) {
        require(schema, "[^\\x00-\\x08\\x0B-\\x1F\\x7F-\\x9F]*");
        schema.setMaxLength(MAX_VERSION_MESSAGE_LENGTH);
    }

    static void attributes(Schema<?> schema) {
        schema.setMaxProperties(MAX_ATTRIBUTES);
        schema.setPropertyNames(ofType("string").pattern("^[a-z][a-z0-9-]{0,31}$"));
        schema.setAdditionalProperties(ofType("string").pattern("^[^\\x00-\\x1F\\x7F-\\x9F]{0,256}$"));
    }

    static void versionTime(Schema<?> schema) {
        require(schema, "(19[7-9][0-9]|[2-9][0-9]{3})-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,3})?Z");
    }

    static void cursor(Schema<?> schema) {
        require(schema, "[A-Za-z0-9_-]+");
        schema.setMaxLength(Cursor.MAX_TEXT);
    }

    static void publicKey(Schema<?> schema) {
        require(schema, "[A-Za-z0-9_-]{43}=?");
    }

    static void base64Url(Schema<?> schema) {
        require(schema, "[A-Za-z0-9_-]*={0,2}");
    }

    /** Seconds, or an ISO 8601 duration of days, hours, minutes and seconds. The digit counts keep it below 100 years. */
    static void duration(Schema<?> schema) {
        String days = "[0-9]{1,4}D";
        String time = "T([0-9]{1,5}H)?([0-9]{1,7}M)?([0-9]{1,9}(\\.[0-9]{1,9})?S)?";
        require(schema, "[0-2]?[0-9]{1,9}|P(" + days + ")?(" + time + ")?");
        forbid(schema, "[PT]$");
    }

    /** An unprivileged port, or 0 for none. */
    static void port(Schema<?> schema) {
        setRange(schema, 0, MAX_PORT);
        Schema<?> privileged = ofType("integer");
        setRange(privileged, 1, FIRST_UNPRIVILEGED_PORT - 1);
        schema.setNot(privileged);
    }

    static void chunkNumbers(Schema<?> schema) {
        setRange(schema.getItems(), 0, ChunkLayout.MAX_CHUNKS - 1);
    }

    /** An announcement has exactly one of a map, {@code complete: true} and {@code gone: true}. */
    static void oneHolding(Schema<?> schema) {
        schema.setOneOf(
                List.of(having("map", ofType("string")), having("complete", isTrue()), having("gone", isTrue())));
    }

    /** A registration with a key also has a nonce and a signature. One without a key has neither, and no ports. */
    static void proofWithKey(Schema<?> schema) {
        schema.setIf(having("key", ofType("string")));
        schema.setThen(having("nonce", ofType("string"))
                .addProperty("signature", ofType("string"))
                .addRequiredItem("signature"));
        Schema<?> noPort = new JsonSchema().maximum(BigDecimal.ZERO);
        schema.setElse(new JsonSchema()
                .addProperty("nonce", ofType("null"))
                .addProperty("signature", ofType("null"))
                .addProperty("tcpPort", noPort)
                .addProperty("udpPort", noPort)
                .additionalProperties(true));
    }

    /** Makes a pattern match the whole value, as it does in Java. In JSON Schema it would match any part. */
    static void require(Schema<?> schema, String pattern) {
        schema.setPattern(pattern.contains("|") ? "^(" + pattern + ")$" : "^" + pattern + "$");
    }

    private static void forbid(Schema<?> schema, String pattern) {
        schema.setNot(ofType("string").pattern(pattern));
    }

    private static void setRange(Schema<?> schema, int minimum, int maximum) {
        schema.setMinimum(BigDecimal.valueOf(minimum));
        schema.setMaximum(BigDecimal.valueOf(maximum));
    }

    private static Schema<?> having(String property, Schema<?> value) {
        return new JsonSchema()
                .addProperty(property, value)
                .addRequiredItem(property)
                .additionalProperties(true);
    }

    private static Schema<?> isTrue() {
        return new JsonSchema()._const(true);
    }

    private static Schema<?> ofType(String type) {
        return new JsonSchema().types(Set.of(type));
    }

    private static String anyCase(String word) {
        return word.chars().mapToObj(letter -> "[%C%<c]".formatted(letter)).collect(Collectors.joining());
    }
}
