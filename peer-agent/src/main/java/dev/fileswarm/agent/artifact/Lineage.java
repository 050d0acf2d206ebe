package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of the versions whose changes a version or a folder includes, written as {@code 1-4,7}. A version lists all of them, so
 * the answer needs no tracker, and survives the removal of the versions in between.
 *
 * @param ranges ascending, and apart from each other
 */
public record Lineage(List<Range> ranges) {
    public static final Lineage NONE = new Lineage(List.of());

    /** The longest value of an attribute. */
    private static final int MAX_CHARS = 256;

    private static final Pattern RANGE = Pattern.compile("([0-9]{1,18})(?:-([0-9]{1,18}))?");

    /** Includes both ends. */
    public record Range(long first, long last) {
        @Override
        public String toString() {
            return first == last ? Long.toString(first) : first + "-" + last;
        }
    }

    /** A version, and those that it builds on. */
    public static Lineage of(ArtifactVersion version) {
        return of(version.number(), version.attributes().get(TreeRequest.BASE_ATTRIBUTE));
    }

    /** The same from the version's attribute, of which malformed parts and later versions are ignored. */
    public static Lineage of(long number, @Nullable String base) {
        Lineage upToOwn = new Lineage(List.of(new Range(0, number)));
        return parse(base).intersection(upToOwn).union(ofNumbers(List.of(number)));
    }

    static Lineage parse(@Nullable String base) {
        List<Range> ranges = new ArrayList<>();
        for (String word : Objects.requireNonNullElse(base, "").split(",", -1)) {
            Matcher range = RANGE.matcher(word);
            if (!range.matches()) continue;
            long last = Long.parseLong(Objects.requireNonNullElse(range.group(2), range.group(1)));
            ranges.add(new Range(Long.parseLong(range.group(1)), last));
        }
        return merge(ranges.stream());
    }

    /** Exactly these versions. */
    public static Lineage ofNumbers(Collection<Long> numbers) {
        return merge(numbers.stream().map(number -> new Range(number, number)));
    }

    public boolean contains(long number) {
        return ranges.stream().anyMatch(range -> range.first() <= number && number <= range.last());
    }

    /**
     * Whether this includes a version and all that the version builds on. After a skip, a lineage can list an undone version without those.
     * The numbers below the first range do not count, since an attribute may have dropped them.
     */
    public boolean includes(long number, Lineage itsLineage) {
        if (!contains(number)) return false;
        Lineage listable = itsLineage.intersection(
                new Lineage(List.of(new Range(ranges.getFirst().first(), number))));
        return intersection(listable).size() == listable.size();
    }

    public long size() {
        return ranges.stream()
                .mapToLong(range -> range.last() - range.first() + 1)
                .sum();
    }

    public Lineage union(Lineage other) {
        return merge(Stream.concat(ranges.stream(), other.ranges.stream()));
    }

    public Lineage intersection(Lineage other) {
        return merge(ranges.stream()
                .flatMap(left -> other.ranges.stream()
                        .map(right -> new Range(
                                Math.max(left.first(), right.first()), Math.min(left.last(), right.last())))));
    }

    /** Leaves out the oldest ranges that do not fit, which at worst makes an update ask for {@code --force}. */
    public Optional<String> toAttribute() {
        String text = ranges.stream().map(Range::toString).collect(Collectors.joining(","));
        if (text.length() > MAX_CHARS) text = text.substring(text.indexOf(',', text.length() - MAX_CHARS - 1) + 1);
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static Lineage merge(Stream<Range> ranges) {
        List<Range> merged = new ArrayList<>();
        for (Range next : ranges.sorted(Comparator.comparingLong(Range::first)).toList()) {
            if (next.first() > next.last()) continue;
            Range joined = merged.isEmpty() || merged.getLast().last() < next.first() - 1 ? next : merged.removeLast();
            merged.add(new Range(joined.first(), Math.max(joined.last(), next.last())));
        }
        return new Lineage(List.copyOf(merged));
    }
}
