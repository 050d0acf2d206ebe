package dev.fileswarm.tracker.content;

import static dev.fileswarm.tracker.Api.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.params.provider.CsvSource;

/** What a search finds in names of different languages. */
class SearchTermsTest {
    private static final String OWNER = "polyglot";
    private static Api api;

    @BeforeAll
    static void register() {
        api = TestPeer.registered(TestTracker.shared().api(), OWNER).api();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        QuarterlyReport2026.pdf | report
        QuarterlyReport2026.pdf | 2026 quarterly
        QuarterlyReport2026.pdf | Report2026
        QuarterlyReport2026.pdf | quarterlyreport
        parseHTTPResponse.js | http response
        llama3Instruct70b.gguf | instruct 70b
        wi-fi.pdf | wifi
        Office Wi‑Fi_setup.pdf | wifi office
        Llama-3.1.gguf | llama3.1
        Llama 3.1.gguf | llama3.1
        Llama3.1.gguf | llama-3.1
        Meta-Llama-3.1-8B-Q4_K_M.gguf | llama31 q4km
        2026-01-31.log | 20260131
        O’Brien.txt | obrien
        node.js guide.pdf | nodejs
        Porte-clés.jpg | portecles
        2026budget.xlsx | budget
        CaféÉté2026.jpg | ete
        Cafe\u0301Menu.txt | menu
        ГодовойОтчёт.doc | отчет
        Crème.txt | creme
        Creme.txt | CRÈME
        Cre\u0300me brûlée.txt | brul crème
        Straße.pdf | STRASSE
        Łódź Søren Œuvre.pdf | lodz soren oeuvre
        İSTANBUL ılık.jpg | istanbul ILIK
        Tiếng Việt Đà Nẵng.doc | viet da nang
        Οδυσσέας.txt | ΟΔΥΣ
        Ёлка.png | елка
        שָׁלוֹם.txt | שלום
        أَحْمَد ٢٠٢٤.pdf | احمد 2024
        हिन्दी किताब.pdf | किता
        北区销售数据.csv | 销售
        北区销售数据.csv | 据 北区
        Q3销售report2024年.xlsx | report2024 销售
        中华人民共和国国民经济和社会发展统计公报.pdf | 共和国国民经济和社会发展统计
        東京の売上データ一覧.xlsx | ﾃﾞｰﾀ
        東京の売上データ一覧.xlsx | でーた
        \uD842\uDFB7野家の牛丼.jpg | 野家
        분기별매출보고서.hwp | 매출
        รายงานยอดขายประจำปี.pdf | ประจำปี
        """)
    void finds(String name, String query) {
        assertThat(offerAndSearch(name, query)).contains(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        QuarterlyReport2026.pdf | port
        QuarterlyReport2026.pdf | 26
        README.md | me
        note.svg | notes
        car tax.pdf | cart
        wi-fi.pdf | fiwi
        3fa85f645717beef.bin | beef
        Crème.txt | reme
        北区销售数据.csv | 售销
        北区销售数据.csv | 北数
        हिन्दी किताब.pdf | कुत्ता
        ガラス.jpg | カラス
        """)
    void does_not_find(String name, String query) {
        assertThat(offerAndSearch(name, query)).doesNotContain(name);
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
