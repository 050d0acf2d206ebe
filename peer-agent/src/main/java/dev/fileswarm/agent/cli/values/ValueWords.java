package dev.fileswarm.agent.cli.values;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Model.ArgSpec;

/** The words that may stand for an argument, where picocli knows them or its label names them all: {@code auto|tcp|udp}. */
public final class ValueWords {
    private static final Pattern NAMED = Pattern.compile("[a-z]+(\\|[a-z]+)+");

    private ValueWords() {}

    /** @return none where anything else may stand there */
    public static List<String> of(ArgSpec argument) {
        Iterable<String> candidates = argument.completionCandidates();
        if (candidates != null)
            return StreamSupport.stream(candidates.spliterator(), false)
                    .map(word -> word.toLowerCase(Locale.ROOT))
                    .toList();
        String label = argument.paramLabel();
        return NAMED.matcher(label).matches() ? List.of(label.split("\\|")) : List.of();
    }
}
