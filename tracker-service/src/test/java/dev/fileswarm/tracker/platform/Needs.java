package dev.fileswarm.tracker.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Skips a test, with the reason, on a platform that lacks this ability. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Needs.Condition.class)
public @interface Needs {
    Ability value();

    /** Linux has all of these. */
    enum Ability {
        /** Has permission bits, and paths that start with a slash. */
        POSIX_FILES,

        /** Has {@code sh}, the standard utilities and signals. */
        POSIX_PROGRAMS,

        /** Reads a process's open files and sockets. */
        PROCESS_DETAILS,

        /** Runs the install line, which refuses systems that the tracker has no archive for. */
        INSTALL_LINE;

        boolean isAvailable() {
            return switch (Platform.current()) {
                case LINUX -> true;
                case POSIX -> this == POSIX_FILES || this == POSIX_PROGRAMS;
                case WINDOWS -> false;
            };
        }
    }

    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return AnnotationSupport.findAnnotation(context.getElement(), Needs.class)
                    .filter(needs -> !needs.value().isAvailable())
                    .map(needs -> ConditionEvaluationResult.disabled("this platform lacks " + needs.value()))
                    .orElse(ConditionEvaluationResult.enabled("the platform has the ability"));
        }
    }
}
