package dev.fileswarm.agent.tracker.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.model.TextValues;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The bodies of requests and answers. Fields that this version does not know are passed over, and a number or a truth that is
 * left out is 0 or false.
 */
public final class Json {
    private static final int MAX_DEPTH = 16;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .build())
                    .build())
            .changeDefaultPropertyInclusion(include -> include.withValueInclusion(JsonInclude.Include.NON_NULL))
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .addModule(TextValues.module())
            .build();

    private Json() {}

    /** For a record that is stored in the form in which the tracker sends it. */
    public static String text(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /** The inverse of {@link #text}; empty if the text is not such a value. */
    public static <T> Optional<T> parse(String text, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(text, type));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    public static byte[] write(Object body) {
        return MAPPER.writeValueAsBytes(body);
    }

    /** @throws tools.jackson.core.JacksonException if the text is not such a value */
    public static <T> T read(byte[] body, JavaType type) {
        return MAPPER.readValue(body, type);
    }

    static JsonParser parser(byte[] body) {
        return MAPPER.createParser(body);
    }

    public static JavaType type(Class<?> type, Class<?>... parameters) {
        return parameters.length == 0
                ? MAPPER.constructType(type)
                : MAPPER.getTypeFactory().constructParametricType(type, parameters);
    }
}
