package dev.fileswarm.tracker.embedded;

import de.bwaldvogel.mongo.bson.Document;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedCollection;
import java.util.stream.Stream;

/**
 * Which part of a query an index can answer: one field that must equal a text, or one of some texts, or lie between two.
 * Whatever else the query asks for, nothing else can match.
 */
final class TextLookup {
    private TextLookup() {}

    /** The texts that the query wants the field to be one of; null when it says anything else of it. */
    static List<String> wanted(Document query, String field) {
        return said(query, field)
                .map(TextLookup::texts)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static List<String> texts(Object value) {
        if (value instanceof String text) {
            return List.of(text);
        }
        if (value instanceof Document operators && operators.size() == 1) {
            if (operators.get("$eq") instanceof String text) {
                return List.of(text);
            }
            if (operators.get("$in") instanceof Collection<?> all
                    && all.stream().allMatch(String.class::isInstance)) {
                return all.stream().map(String.class::cast).distinct().toList();
            }
        }
        return null;
    }

    /** All that must be true of the field; drivers write "this and that" as a list of conditions, however deep. */
    private static Stream<Object> said(Document query, String field) {
        Stream<Object> here = Stream.ofNullable(query.get(field));
        return query.get("$and") instanceof Collection<?> all
                ? Stream.concat(
                        here,
                        all.stream().filter(Document.class::isInstance).flatMap(one -> said((Document) one, field)))
                : here;
    }

    /**
     * Texts from one to another.
     *
     * @param from is or is not one of them, and so is {@code to}: what is found is matched with the whole query anyway
     */
    record Range(String from, String to) {
        /** What lies between two texts, where the query says so of the field; null when it does not. */
        static Range wanted(Document query, String field) {
            String from = bound(query, field, "$gte", "$gt");
            String to = from == null ? null : bound(query, field, "$lte", "$lt");
            return to == null ? null : new Range(from, to);
        }

        private static String bound(Document query, String field, String one, String other) {
            return said(query, field)
                    .filter(Document.class::isInstance)
                    .map(Document.class::cast)
                    .flatMap(operators -> Stream.of(operators.get(one), operators.get(other)))
                    .filter(String.class::isInstance)
                    .map(String.class::cast)
                    .findFirst()
                    .orElse(null);
        }

        <V> SequencedCollection<V> in(NavigableMap<String, V> all) {
            return from.compareTo(to) > 0
                    ? List.of()
                    : all.subMap(from, true, to, true).sequencedValues();
        }
    }
}
