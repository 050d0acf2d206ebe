package dev.fileswarm.tracker.problem;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.constraints.Size;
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
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.CollectionType;

/**
 * Bounds the work for the lists in a request. A list is refused while it is read, at the first element beyond its {@link Size}. Bean
 * validation alone would first hold and check every element, and an element takes only three bytes.
 */
@NullMarked
@Component
class BoundedLists implements JsonMapperBuilderCustomizer, WebMvcConfigurer {
    /** Spring compares each violation with all earlier ones, and the answer names each. */
    private static final int MAX_VIOLATIONS = 100;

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
                return new Counting(usual, Integer.MAX_VALUE);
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

    private static final class Counting extends DelegatingDeserializer {
        private final int max;

        Counting(ValueDeserializer<?> usual, int max) {
            super(usual);
            this.max = max;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
            return new Counting(usual, max);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty field) {
            ValueDeserializer<?> usual = context.handleSecondaryContextualization(
                    _delegatee, field, context.constructType(_delegatee.handledType()));
            Size size = field == null ? null : field.getAnnotation(Size.class);
            return size == null ? usual : new Counting(usual, size.max());
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (!parser.isExpectedStartArrayToken()) return super.deserialize(parser, context);
            TokenStreamContext list = parser.streamReadContext();
            JsonParser counting = new JsonParserDelegate(parser) {
                @Override
                public JsonToken nextToken() {
                    JsonToken token = super.nextToken();
                    if (list.getEntryCount() > max)
                        throw ProblemException.invalid(
                                StrictJson.pathOf(list.getParent()), "must have at most " + max + " entries");
                    return token;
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
