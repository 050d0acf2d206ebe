package dev.fileswarm.agent.tracker.http;

import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JavaType;

/**
 * Tells a tracker's successful answer to one request from another server's. Unknown fields are ignored when a body is read, so a
 * proxy's JSON would otherwise pass for an empty list, or for a stored change.
 *
 * @param fields the tracker's JSON object has at least one of these; none if it only answers 204
 * @param mayBeEmpty whether the tracker may also send an object without fields
 * @param mayBeAbsent whether the tracker may answer 204
 */
@NullMarked
public record ExpectedBody(Set<String> fields, boolean mayBeEmpty, boolean mayBeAbsent) {
    public static final ExpectedBody NONE = new ExpectedBody(Set.of(), false, true);

    /** Maintenance and health pages have these too. */
    private static final Set<String> COMMON_FIELDS = Set.of("status", "message", "state", "version");

    public static ExpectedBody withField(String name) {
        return new ExpectedBody(Set.of(name), false, false);
    }

    /** The type must be a record with a component that every tracker sends. */
    public static ExpectedBody of(JavaType type) {
        Set<String> fields = Stream.of(type.getRawClass().getRecordComponents())
                .map(RecordComponent::getName)
                .filter(name -> !COMMON_FIELDS.contains(name))
                .collect(Collectors.toSet());
        return new ExpectedBody(fields, false, false);
    }

    public ExpectedBody orEmpty() {
        return new ExpectedBody(fields, true, mayBeAbsent);
    }

    public ExpectedBody orAbsent() {
        return new ExpectedBody(fields, mayBeEmpty, true);
    }

    /** Reads only up to the first known field. */
    boolean matches(int status, byte[] body) {
        if (status == 204 || fields.isEmpty()) return status == 204 && mayBeAbsent;
        try (JsonParser parser = Json.parser(body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return false;
            String name = parser.nextName();
            if (name == null) return mayBeEmpty;
            while (name != null && !fields.contains(name)) {
                parser.nextToken();
                parser.skipChildren();
                name = parser.nextName();
            }
            return name != null;
        } catch (JacksonException e) {
            return false;
        }
    }
}
