package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.model.TextValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the JSON of state files and of the catalogue's values. Unknown fields are ignored. */
@NullMarked
public final class StoredJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .addModule(TextValues.module())
            .build();

    /** A file could be read, but does not hold a value of the expected type. */
    public static final class DamagedException extends IOException {
        private DamagedException(Path file, @Nullable JacksonException cause) {
            super(file + " is damaged", cause);
        }
    }

    private StoredJson() {}

    public static String text(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /** The text of a file that holds one value. */
    public static String line(Object value) {
        return text(value) + "\n";
    }

    /** The text of a file that people read. */
    public static String indented(Object value) {
        return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
    }

    /** Parses a value of the catalogue. A missing number or flag is 0 or false. */
    public static <T> T parse(String text, Class<T> type) {
        return MAPPER.readValue(text, type);
    }

    /** Reads a file that cannot be recreated. A missing number or flag counts as damage, so a new field needs a nullable type. */
    public static <T> T read(Path file, Class<T> type) throws IOException {
        try {
            T value = MAPPER.readerFor(type)
                    .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .readValue(Files.readAllBytes(file));
            if (value == null) throw new DamagedException(file, null);
            return value;
        } catch (JacksonException e) {
            throw new DamagedException(file, e);
        }
    }

    /** Reads a file that can be recreated, as leniently as {@link #parse}. Empty if it is missing or damaged. */
    public static <T> Optional<T> readIfIntact(Path file, Class<T> type) throws IOException {
        try {
            return Optional.ofNullable(MAPPER.readValue(Files.readAllBytes(file), type));
        } catch (NoSuchFileException | JacksonException e) {
            return Optional.empty();
        }
    }
}
