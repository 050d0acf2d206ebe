package dev.fileswarm.tracker.problem;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.constraints.Size;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.stereotype.Component;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * Bounds the work for the lists, maps and objects in a request, by refusing them while they are read. A list or a map is refused at the
 * first entry beyond its {@link Size}, and an object at its first unknown field. Jackson and bean validation alone would first hold
 * every entry, which takes many times the few bytes that it has in the body.
 */
@NullMarked
@Component
class BoundedLists implements JsonMapperBuilderCustomizer, WebMvcConfigurer {
    /** Spring compares each violation with all earlier ones, and the answer names each. */
    private static final int MAX_VIOLATIONS = 100;

    /** Applies to a list or a map that declares no size. */
    private static final int DEFAULT_MAX_ENTRIES = 1_000;

    private final jakarta.validation.Validator validator;

    BoundedLists(jakarta.validation.Validator validator) {
        this.validator = validator;
    }

    @Override
    public void customize(JsonMapper.Builder json) {
        json.addModule(new SimpleModule("bounded lists").setDeserializerModifier(new ValueDeserializerModifier() {
            @Override
            public ValueDeserializer<?> modifyCollectionDeserializer(
                    DeserializationConfig config,
                    CollectionType type,
                    BeanDescription.Supplier description,
                    ValueDeserializer<?> usual) {
                return new Bounded(usual, DEFAULT_MAX_ENTRIES);
            }

            @Override
            public ValueDeserializer<?> modifyMapDeserializer(
                    DeserializationConfig config,
                    MapType type,
                    BeanDescription.Supplier description,
                    ValueDeserializer<?> usual) {
                return new Bounded(usual, DEFAULT_MAX_ENTRIES);
            }

            @Override
            public ValueDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> usual) {
                return usual instanceof BeanDeserializer ? new Bounded(usual, DEFAULT_MAX_ENTRIES) : usual;
            }
        }));
    }

    @Override
    public Validator getValidator() {
        return new SpringValidatorAdapter(validator) {
            @Override
            protected void processConstraintViolations(Set<ConstraintViolation<Object>> violations, Errors errors) {
                super.processConstraintViolations(
                        violations.stream().limit(MAX_VIOLATIONS).collect(Collectors.toSet()), errors);
            }
        };
    }

    private static final class Bounded extends DelegatingDeserializer {
        private final int max;

        Bounded(ValueDeserializer<?> usual, int max) {
            super(usual);
            this.max = max;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
            return new Bounded(usual, max);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty field) {
            ValueDeserializer<?> usual = context.handleSecondaryContextualization(
                    _delegatee, field, context.constructType(_delegatee.handledType()));
            Size size = field == null ? null : field.getAnnotation(Size.class);
            return new Bounded(usual, size == null ? max : size.max());
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (!parser.isExpectedStartArrayToken() && !parser.isExpectedStartObjectToken())
                return super.deserialize(parser, context);
            TokenStreamContext entries = parser.streamReadContext();
            Collection<Object> fields = getKnownPropertyNames();
            JsonParser counting = new JsonParserDelegate(parser) {
                @Override
                public JsonToken nextToken() {
                    JsonToken token = super.nextToken();
                    if (entries.getEntryCount() > max)
                        throw ProblemException.invalid(
                                StrictJson.pathOf(entries.getParent()), "must have at most " + max + " entries");
                    if (fields != null && entries.hasCurrentName() && !fields.contains(entries.currentName()))
                        throw UnreadableBody.unknownField(StrictJson.pathOf(entries), fields);
                    return token;
                }

                @Override
                public @Nullable String nextName() {
                    return nextToken() == JsonToken.PROPERTY_NAME ? currentName() : null;
                }

                @Override
                public @Nullable String nextStringValue() {
                    return nextToken() == JsonToken.VALUE_STRING ? getString() : null;
                }
            };
            return super.deserialize(counting, context);
        }
    }
}
