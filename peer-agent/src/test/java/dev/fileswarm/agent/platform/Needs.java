package dev.fileswarm.agent.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Skips a test, with the reason, on a platform that lacks one of these abilities. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Needs.Condition.class)
public @interface Needs {
    Ability[] value();

    final class Condition implements ExecutionCondition {
        /** Skips the running test, for a fixture that needs the ability only with some inputs. */
        public static void assume(Ability ability) {
            Assumptions.assumeTrue(ability.isAvailable(), "the platform " + Platform.current() + " lacks " + ability);
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            List<Ability> missing = AnnotationSupport.findAnnotation(context.getElement(), Needs.class).stream()
                    .flatMap(needs -> Arrays.stream(needs.value()))
                    .filter(ability -> !ability.isAvailable())
                    .toList();
            return missing.isEmpty()
                    ? ConditionEvaluationResult.enabled("the platform has the abilities")
                    : ConditionEvaluationResult.disabled("the platform " + Platform.current() + " lacks " + missing);
        }
    }
}
