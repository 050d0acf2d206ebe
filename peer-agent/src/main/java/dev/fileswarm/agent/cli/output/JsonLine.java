package dev.fileswarm.agent.cli.output;

import java.io.StringWriter;
import java.util.Collection;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Writes one JSON object on one line, with Jackson's streaming generator, which starts much sooner than its mapper.
 *
 * <p>Numbers and booleans are written as such, null as null, collections and maps as arrays and objects, and everything else
 * as its {@code toString()}.
 */
public final class JsonLine {
    private static final JsonFactory JSON = JsonFactory.builder()
            .characterEscapes(new TerminalSafeEscapes())
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build();

    private JsonLine() {}

    public static String of(String type, Map<String, ?> fields) {
        StringWriter line = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            writeFields(json.writeStartObject().writeStringProperty("type", type), fields);
        }
        return line.toString();
    }

    /** Ends the object. Maps without an order of their own come in the order of their keys: the same line from every run. */
    private static void writeFields(JsonGenerator json, Map<?, ?> fields) {
        Map<?, ?> ordered = fields instanceof SequencedMap<?, ?> ? fields : new TreeMap<>(fields);
        ordered.forEach((name, value) -> write(json.writeName(name.toString()), value));
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, Object value) {
        switch (value) {
            case null -> json.writeNull();
            case Double number when !Double.isFinite(number) -> json.writeNull();
            case Number number -> json.writeNumber(number.toString());
            case Boolean truth -> json.writeBoolean(truth);
            case Map<?, ?> map -> writeFields(json.writeStartObject(), map);
            case Collection<?> items -> {
                json.writeStartArray();
                items.forEach(item -> write(json, item));
                json.writeEndArray();
            }
            default -> json.writeString(value.toString());
        }
    }

    /** Also escapes what JSON allows but a terminal would act on, and surrogates, since a lone one has no UTF-8. */
    private static final class TerminalSafeEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            codes[0x7f] = ESCAPE_STANDARD;
            return codes;
        }

        @Override
        public SerializableString getEscapeSequence(int unit) {
            return switch (Character.getType(unit)) {
                case Character.CONTROL,
                        Character.FORMAT,
                        Character.SURROGATE,
                        Character.LINE_SEPARATOR,
                        Character.PARAGRAPH_SEPARATOR -> new SerializedString(String.format("\\u%04x", unit));
                default -> null;
            };
        }
    }
}
