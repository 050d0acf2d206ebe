package dev.fileswarm.tracker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.listing.ListedFile;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.tracker.content.FileName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PathIndexTest {
    private static final List<String> PIECES =
            List.of("a", "ab", "Abc", "-", "_", "7", "é", "è", "销售", "protocols", "x".repeat(70));

    private final Random random = new Random(1);

    @Test
    void the_index_finds_what_a_scan_finds() {
        List<String> paths =
                Stream.generate(() -> name() + "/" + name()).limit(200).toList();
        PathIndex index = indexOf(paths.stream());
        Map<String, List<String>> terms =
                paths.stream().distinct().collect(Collectors.toMap(path -> path, FileName::words));

        for (String path : paths) {
            for (String term : terms.get(path)) {
                String word = term.substring(0, 1 + random.nextInt(term.length()));
                assertThat(found(index, List.of(word), null))
                        .as(word)
                        .isEqualTo(terms.keySet().stream()
                                .filter(other -> terms.get(other).stream().anyMatch(one -> one.startsWith(word)))
                                .sorted()
                                .toList());
            }
            assertThat(found(index, List.of(), new ListedFile(path, 0).name())).contains(path);
        }
    }

    @Test
    void paths_may_share_more_than_255_bytes() {
        List<String> paths = List.of("é/".repeat(200) + "a/f", "é/".repeat(200) + "b/f");

        assertThat(found(indexOf(paths.stream()), List.of("f"), null)).isEqualTo(paths);
    }

    @Test
    void very_short_names_do_not_overflow_a_segment() {
        PathIndex index = indexOf(IntStream.range(0, 70_000).mapToObj(number -> Integer.toString(number, 36)));

        assertThat(found(index, List.of("zzz"), null)).containsExactly("zzz");
    }

    @Test
    void an_index_with_changes_has_the_files_of_a_map_in_their_order() {
        NavigableMap<String, Long> files = new TreeMap<>(PathRules::compare);
        for (int i = 0; i < 1_500; i++) files.put(numberedPath(), 0L);
        PathIndex index = indexOf(files.keySet().stream());

        for (int count : List.of(1, 1_500, 0, 3, 800, 1, 40)) {
            NavigableMap<String, Long> sizes = new TreeMap<>(PathRules::compare);
            for (int i = 0; i < count; i++) sizes.put(numberedPath(), random.nextLong(Segment.ABSENT, 3));
            PathIndex former = index;
            List<ListedFile> before = filesOf(former);
            index = former.with(sizes);
            files.putAll(sizes);
            files.values().removeIf(size -> size == Segment.ABSENT);

            assertThat(filesOf(index))
                    .isEqualTo(files.entrySet().stream()
                            .map(file -> new ListedFile(file.getKey(), file.getValue()))
                            .toList());
            assertThat(index.filesBelow("").count()).isEqualTo(files.size());
            assertThat(filesOf(former)).isEqualTo(before);
        }
    }

    /** Long enough for a listing to have several segments. */
    private String numberedPath() {
        return "x".repeat(250) + "/" + random.nextInt(40) + (random.nextBoolean() ? "/" : "-") + random.nextInt(50);
    }

    private static List<ListedFile> filesOf(PathIndex index) {
        List<ListedFile> files = new ArrayList<>();
        PathIndex.Matches matches =
                index.matches(new PathFilter(List.of(), null, null, null, null), PathIndex.Tier.NAME);
        while (matches.advance()) files.add(matches.current());
        return files;
    }

    private String name() {
        return random.ints(3, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
    }

    private static PathIndex indexOf(Stream<String> paths) {
        byte[] packed = ListingFormat.pack(paths.distinct()
                .sorted(Comparator.comparing(path -> path.replace('/', '\0')))
                .map(path -> new ListedFile(path, 0))
                .iterator());
        return PathIndex.build("docs", packed, Long.MAX_VALUE).orElseThrow();
    }

    private static List<String> found(PathIndex index, List<String> words, String name) {
        List<String> paths = new ArrayList<>();
        for (PathIndex.Tier tier : PathIndex.Tier.values()) {
            PathIndex.Matches matches = index.matches(new PathFilter(words, name, null, null, null), tier);
            while (matches.advance()) paths.add(matches.current().path());
        }
        return paths.stream().sorted().toList();
    }
}
