package dev.fileswarm.tracker.rollout;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * Maps public records to documents by the names of their components. Enums are stored by name, and nulls are left out. Spring Data's
 * converter is too slow for the thousands of reports a second that a large rollout writes and reads.
 */
final class RecordDocuments {
    private record Shape(List<RecordComponent> components, Constructor<?> constructor) {}

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
            return new Shape(components, reflect(() -> type.getConstructor(types)));
        }
    };

    private interface Reflection<T> {
        T run() throws ReflectiveOperationException;
    }

    private RecordDocuments() {}

    static Document write(Record value) {
        Document document = new Document();
        for (RecordComponent component : SHAPES.get(value.getClass()).components()) {
            Object field = reflect(() -> component.getAccessor().invoke(value));
            if (field != null) document.put(component.getName(), stored(field));
        }
        return document;
    }

    /** Ignores the fields that the record does not have. */
    static <R> R read(Class<R> type, Document document) {
        Shape shape = SHAPES.get(type);
        @Nullable Object[] arguments = new @Nullable Object[shape.components().size()];
        for (int i = 0; i < arguments.length; i++) {
            RecordComponent component = shape.components().get(i);
            Object field = document.get(component.getName());
            if (field != null) arguments[i] = loaded(component.getGenericType(), field);
        }
        return type.cast(reflect(() -> shape.constructor().newInstance(arguments)));
    }

    private static Object stored(Object value) {
        return switch (value) {
            case Record nested -> write(nested);
            case Enum<?> constant -> constant.name();
            case List<?> items -> items.stream().map(RecordDocuments::stored).toList();
            default -> value;
        };
    }

    private static Object loaded(Type type, Object value) {
        return switch (value) {
            case Document nested -> read((Class<?>) type, nested);
            case String name
            when ((Class<?>) type).isEnum() ->
                Stream.of(Objects.requireNonNull(((Class<?>) type).getEnumConstants()))
                        .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(name))
                        .findFirst()
                        .orElseThrow();
            case List<?> items ->
                items.stream()
                        .map(item -> loaded(((ParameterizedType) type).getActualTypeArguments()[0], item))
                        .toList();
            default -> value;
        };
    }

    private static <T> T reflect(Reflection<T> call) {
        try {
            return call.run();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot map a record to or from its document", e);
        }
    }
}
