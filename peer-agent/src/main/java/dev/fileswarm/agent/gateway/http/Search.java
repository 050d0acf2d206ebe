package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.NaturalOrder;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.format.Listing;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.name.SearchTerms;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One search for names. Not thread-safe. */
final class Search {
    static final int MAX_MATCHES = 500;

    private final String query;
    private final Predicate<String> hasWords;
    private final @Nullable String extension;
    private boolean isComplete = true;

    Search(String query) throws Refusal {
        if (query.length() > Listing.MAX_QUERY_CHARS)
            throw new Refusal(400, "a search takes at most " + Listing.MAX_QUERY_CHARS + " characters", "");
        OfferFilter meant = OfferFilter.ofWords(query).withGlobAsExtension();
        this.query = query;
        this.hasWords = SearchTerms.matcher(Objects.requireNonNullElse(meant.words(), ""));
        this.extension = meant.extension();
    }

    String query() {
        return query;
    }

    /** Whether the {@code search} command would find a path. */
    boolean matches(String path) {
        return (extension == null || FileExtension.matches(extension, path)) && hasWords.test(path);
    }

    /** Records that there may be further matches. */
    void markIncomplete() {
        isComplete = false;
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Keeps the first matches, and reads no further. Those with all words in their own name come first, in natural order. */
    Stream<Row> select(Stream<Row> found) {
        List<Row> matches = found.limit(MAX_MATCHES + 1).toList();
        if (matches.size() > MAX_MATCHES) markIncomplete();
        return NaturalOrder.sorted(matches.stream().limit(MAX_MATCHES).toList(), Row::path).stream()
                .sorted(Comparator.comparing(row -> !matches(TreePaths.name(row.path()))));
    }
}
