package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every relative link in the project's Markdown pages leads to an existing file and heading. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentationLinksTest {
    private static final Path ROOT = Path.of("..");

    /** By page, since many links lead to the same one. */
    private final Map<Path, Set<String>> anchorsByPage = new HashMap<>();

    /** The pages at the top level, in each top-level folder and each folder of tests, and anywhere below docs. */
    static List<Path> pages() throws IOException {
        try (Stream<Path> shallow = Files.walk(ROOT, 2);
                Stream<Path> tests = Files.walk(ROOT.resolve("tests"), 2);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.of(shallow, tests, docs)
                    .flatMap(files -> files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void links_resolve(Path page) {
        assertThat(brokenLinks(page)).as("broken links in %s", page).isEmpty();
    }

    @Test
    void missing_files_and_headings_are_reported(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("other.md"), "# The `get` command, again\n# Twice\n# Twice\n```\n# code\n```");
        Path page = Files.writeString(folder.resolve("page.md"), """
                # Top
                [good](#top) [good](other.md#the-get-command-again) [good](other.md#twice-1)
                [external](https://example.org/page.md) `[code](ignored.md)`
                [bad](#bottom) [bad](other.md#code) [bad](missing.md) ![bad](missing.png)
                """);

        assertThat(brokenLinks(page)).containsExactly("#bottom", "other.md#code", "missing.md", "missing.png");
    }

    private List<String> brokenLinks(Path page) {
        List<String> broken = new ArrayList<>();
        for (Node node : nodes(page)) {
            if (node instanceof Link link && !resolves(page, link.getDestination())) broken.add(link.getDestination());
            if (node instanceof Image image && !resolves(page, image.getDestination()))
                broken.add(image.getDestination());
        }
        return broken;
    }

    private boolean resolves(Path page, String destination) {
        URI uri = URI.create(destination);
        if (uri.isAbsolute()) return true;
        Path target = uri.getPath().isEmpty() ? page : page.resolveSibling(uri.getPath());
        if (!Files.exists(target)) return false;
        return uri.getFragment() == null
                || anchorsByPage
                        .computeIfAbsent(target.normalize(), DocumentationLinksTest::anchors)
                        .contains(uri.getFragment());
    }

    /** The anchors that GitHub generates: lower case, no punctuation, and a numeric suffix for repeated headings. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        for (Node node : nodes(page)) {
            if (!(node instanceof Heading)) continue;
            String slug = TextContentRenderer.builder()
                    .build()
                    .render(node)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) anchor = slug + "-" + repeat;
        }
        return anchors;
    }

    private static List<Node> nodes(Path page) {
        try {
            return descendants(Parser.builder().build().parse(Files.readString(page)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Node> descendants(Node parent) {
        return Stream.iterate(parent.getFirstChild(), child -> child != null, Node::getNext)
                .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }
}
