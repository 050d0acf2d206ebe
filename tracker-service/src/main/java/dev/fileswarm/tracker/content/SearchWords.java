package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.name.SearchTerms;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Parses the {@code q} parameter of a search by name. */
@NullMarked
public final class SearchWords {
    public static final String EXTENSION = "Only names with this extension, such as `c` or `tar.gz`, ignoring case.";

    private SearchWords() {}

    /** Adds the terms of an extension. Every name with that extension has them, so the index narrows the search. */
    static List<String> parse(@Nullable String q, @Nullable String extension) {
        return Stream.concat(parse(q).stream(), parse(extension).stream())
                .distinct()
                .toList();
    }

    /** Returns the terms to look for; none if the parameter is absent or blank. */
    public static List<String> parse(@Nullable String q) {
        if (q == null || q.isBlank()) return List.of();
        List<String> terms = SearchTerms.ofQuery(q);
        if (terms.isEmpty()) throw ProblemException.invalid("q", "must contain a letter or digit");
        return terms;
    }
}
