package dev.fileswarm.tracker.content;

import static dev.fileswarm.tracker.Api.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.SearchTerms;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** What a search finds in names of different languages. */
class SearchTermsTest {
    private static final String OWNER = "polyglot";
    private static Api api;

    @BeforeAll
    static void register() {
        api = TestPeer.registered(TestTracker.shared().api(), OWNER).api();
    }

    @ParameterizedTest
    @CsvFileSource(files = "../docs/internals/search-vectors.txt", delimiter = '|')
    void the_index_and_the_matcher_find_the_same(boolean isFound, String name, String query) {
        assertThat(offerAndSearch(name, query).contains(name))
                .as("by the index")
                .isEqualTo(isFound);
        assertThat(SearchTerms.matcher(query).test(name)).as("by the matcher").isEqualTo(isFound);
    }

    @Test
    void a_name_that_changes_case_often_has_few_terms() {
        assertThat(SearchTerms.ofName("xY".repeat(127))).hasSizeLessThan(30);
    }

    @Test
    void a_name_of_many_words_has_few_compounds() {
        String name = IntStream.range(0, 80).mapToObj(Integer::toString).collect(Collectors.joining("-"));

        assertThat(SearchTerms.ofName(name)).hasSizeLessThan(110);
    }

    private static List<String> offerAndSearch(String name, String query) {
        api.post("/api/v1/offers", body("offers", List.of(body("name", name, "content", TestContents.fresh(1)))))
                .is(200);
        return api.get("/api/v1/offers?owner=" + OWNER + "&q=" + URLEncoder.encode(query, UTF_8))
                .is(200)
                .json()
                .findValuesAsString("name");
    }
}
