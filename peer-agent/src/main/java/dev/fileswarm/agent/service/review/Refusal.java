package dev.fileswarm.agent.service.review;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link Review} has stopped a command before it changed anything. A terminal or a page can ask, and repeat the request. */
public final class Refusal extends AgentException {
    private final transient List<Finding> findings;

    /** @param findings at least one; the first gives the error its code */
    public Refusal(String message, Advice advice, List<Finding> findings) {
        super(findings.getFirst().kind().code(), message, advice);
        this.findings = List.copyOf(findings);
    }

    public List<Finding> findings() {
        return findings;
    }

    /** The message without the findings, such as "nothing was pushed". */
    public String outcome() {
        return String.valueOf(getMessage()).split(", because ", 2)[0];
    }

    /** The allowances that accept exactly these findings. */
    public List<String> texts() {
        return findings.stream().map(Finding::text).toList();
    }

    /** The findings with their remedies, for a reader who has run no command. */
    public String reasons() {
        return Stream.concat(texts().stream(), findings.stream().map(Finding::remedy))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    /** The options that allow all findings. */
    public String options() {
        return optionsFor(findings);
    }

    static String optionsFor(List<Finding> findings) {
        return findings.stream().map(Finding::option).distinct().collect(Collectors.joining(" "));
    }
}
