package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code .ci/run} selects tests by their tags, so a slow test without a feature of tests/features.txt would run only for a release. */
class FeatureTagsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern TAG = Pattern.compile("^ *@Tag\\(\"(.*)\"\\)", Pattern.MULTILINE);
    private static final Pattern SLOW = Pattern.compile("^ *(@Tag\\(\"slow\"\\)|@WithProcesses)", Pattern.MULTILINE);
    private static final Set<String> TAGS_OF_RUNS = Set.of("slow", "story", "processes");
    private static final Map<String, String> MODULES = Map.of("agent", "peer-agent", "tracker", "tracker-service");

    private static final Map<String, List<String>> packagesByFeature = new LinkedHashMap<>();
    private static final Map<Path, String> sources = new HashMap<>();

    @BeforeAll
    static void read() throws IOException {
        for (String line : Files.readAllLines(ROOT.resolve("tests/features.txt"))) {
            List<String> words = List.of(line.split(" +"));
            if (!line.startsWith("#")) packagesByFeature.put(words.getFirst(), words.subList(1, words.size()));
        }
        for (Path module : Stream.concat(list(ROOT).stream(), list(ROOT.resolve("tests")).stream())
                .toList()) {
            if (!Files.isDirectory(module.resolve("src/test/java"))) continue;
            try (Stream<Path> files = Files.walk(module.resolve("src/test/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) sources.put(file, Files.readString(file));
            }
        }
    }

    @Test
    void every_slow_class_has_a_feature() {
        List<Path> without = sources.keySet().stream()
                .filter(file -> SLOW.matcher(sources.get(file)).find() && !file.endsWith("WithProcesses.java"))
                .filter(file -> featuresOf(sources.get(file)).findAny().isEmpty())
                .toList();

        assertThat(without)
                .as("slow classes that need a @Tag of %s", packagesByFeature.keySet())
                .isEmpty();
    }

    @Test
    void the_tags_are_those_of_the_runs_and_the_features() {
        assertThat(sources.values().stream()
                        .flatMap(source -> TAG.matcher(source).results())
                        .map(tag -> tag.group(1))
                        .filter(tag -> !TAGS_OF_RUNS.contains(tag))
                        .distinct())
                .as("the tests' tags, each of which needs a line in tests/features.txt")
                .containsExactlyInAnyOrderElementsOf(packagesByFeature.keySet());
    }

    @Test
    void every_feature_that_users_see_has_a_story() {
        assertThat(sources.values().stream()
                        .filter(source -> source.contains("@Tag(\"story\")"))
                        .flatMap(FeatureTagsTest::featuresOf))
                .contains("offers", "chat", "artifacts", "sync", "history", "rollouts")
                .contains("servers", "buckets", "gateway", "hub", "members", "pages");
    }

    @Test
    void the_features_name_every_top_level_package_and_no_missing_one() throws IOException {
        List<String> named =
                packagesByFeature.values().stream().flatMap(List::stream).toList();

        assertThat(named).allSatisfy(name -> assertThat(folderOf(name)).isDirectory());
        for (String program : MODULES.keySet()) {
            assertThat(list(folderOf(program)))
                    .filteredOn(Files::isDirectory)
                    .as("packages that a feature must name")
                    .allMatch(folder ->
                            named.stream().anyMatch(name -> folderOf(name).startsWith(folder)));
        }
    }

    /** Only a tag of the top-level class, which is not indented, covers all of its tests. */
    private static Stream<String> featuresOf(String source) {
        return packagesByFeature.keySet().stream().filter(feature -> source.contains("\n@Tag(\"" + feature + "\")"));
    }

    private static Path folderOf(String packageName) {
        String module = MODULES.get(packageName.split("\\.", -1)[0]);
        return ROOT.resolve(module, "src/main/java/dev/fileswarm", packageName.replace('.', '/'));
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        }
    }
}
