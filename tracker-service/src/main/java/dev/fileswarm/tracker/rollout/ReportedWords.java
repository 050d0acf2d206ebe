package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Reads a report's state and health exactly as the contract spells them. Jackson would trim the text, and accept every constant. Any other
 * text becomes null, for which validation names the field and its rule.
 */
@Component
class ReportedWords extends SimpleModule {
    ReportedWords() {
        addDeserializer(State.class, oneOf(State.REPORTED));
        addDeserializer(Health.Status.class, oneOf(EnumSet.allOf(Health.Status.class)));
    }

    private static <T> ValueDeserializer<T> oneOf(Set<T> allowed) {
        return new ValueDeserializer<T>() {
            @Override
            public @Nullable T deserialize(JsonParser parser, DeserializationContext context) {
                if (!parser.hasToken(JsonToken.VALUE_STRING))
                    return context.reportInputMismatch(String.class, "expected a string");
                String text = parser.getString();
                return allowed.stream()
                        .filter(word -> word.toString().equals(text))
                        .findFirst()
                        .orElse(null);
            }
        };
    }
}
