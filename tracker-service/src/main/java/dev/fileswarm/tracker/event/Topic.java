package dev.fileswarm.tracker.event;

import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.FieldProblem;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** What a client wants to hear of. */
enum Topic {
    PRESENCE,
    FILES,
    MESSAGES,
    INTRODUCTIONS,
    ROLLOUTS,
    /** The presence of machines that offer files. Clients cannot name it: it replaces {@link #PRESENCE} on a narrowed stream. */
    OFFERERS;

    private static final Set<Topic> SELECTABLE = EnumSet.complementOf(EnumSet.of(OFFERERS));

    private static final String ALL = SELECTABLE.stream().map(Topic::text).collect(Collectors.joining(", "));

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** All of them where none is named. */
    static Set<Topic> parse(List<String> texts) {
        if (texts == null || texts.isEmpty()) return EnumSet.copyOf(SELECTABLE);
        return texts.stream().map(Topic::parse).collect(Collectors.toCollection(() -> EnumSet.noneOf(Topic.class)));
    }

    static Set<Topic> narrowed(Set<Topic> topics) {
        return topics.stream()
                .map(topic -> topic == PRESENCE ? OFFERERS : topic)
                .collect(Collectors.toSet());
    }

    private static Topic parse(String text) {
        return SELECTABLE.stream()
                .filter(topic -> topic.text().equals(text))
                .findFirst()
                .orElseThrow(() -> {
                    String message = "must each be one of " + ALL;
                    return new ProblemException(
                            ErrorCode.VALIDATION_FAILED,
                            "topics " + message + ".",
                            List.of(new FieldProblem("topics", message)));
                });
    }
}
