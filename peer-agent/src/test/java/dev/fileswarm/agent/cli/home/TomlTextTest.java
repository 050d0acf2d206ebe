package dev.fileswarm.agent.cli.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TomlTextTest {
    private static final String ARRAY = """
            # office
            name = "anna"   # me

            trackers = [  # in order
              # the main one
              'http://a:1',   # rack 4
              "http://b:1#x]"  # spare
              # more to come
            ]  # end
            limit-up = "1MB/s"
            """;

    @Test
    void comments_move_with_the_elements_of_a_multi_line_array() {
        assertThat(TomlText.set(ARRAY, "trackers", List.of("http://c:1", "http://b:1#x]", "http://a:1")))
                .isEqualTo("""
                        # office
                        name = "anna"   # me

                        trackers = [  # in order
                          "http://c:1",
                          "http://b:1#x]",  # spare
                          # the main one
                          'http://a:1',   # rack 4
                          # more to come
                        ]  # end
                        limit-up = "1MB/s"
                        """);
    }

    @Test
    void no_change_loses_a_comment() {
        for (String edited : List.of(
                TomlText.set(ARRAY, "trackers", List.of("http://c:1")),
                TomlText.set(ARRAY, "trackers", "http://c:1"),
                TomlText.set(ARRAY, "name", "bob"),
                TomlText.remove(ARRAY, "trackers"),
                TomlText.remove(ARRAY, "name"))) {
            assertThat(edited)
                    .contains(
                            "# office",
                            "# me",
                            "# in order",
                            "# the main one",
                            "# rack 4",
                            "# spare",
                            "# more to come",
                            "# end");
            assertThat(TomlText.parse(edited))
                    .containsEntry("limit-up", "1MB/s")
                    .isNotEqualTo(TomlText.parse(ARRAY));
        }
    }

    @Test
    void only_the_value_changes() {
        String text = "host = \"\"\"\r\nname = 'x'\"\"\"\r\n  'name'\t=  'anna' # me\r\nbind = \"::\"";

        assertThat(TomlText.set(text, "name", "anna")).isEqualTo(text);
        assertThat(TomlText.set(text, "name", "b\"ob")).isEqualTo(text.replace("'anna'", "\"b\\\"ob\""));
        assertThat(TomlText.set(text, "host", "h")).startsWith("host = \"h\"\r\n  'name'");
        assertThat(TomlText.set(text, "tcp-port", 7001)).isEqualTo(text + "\r\ntcp-port = 7001\r\n");
        assertThat(TomlText.remove(text, "host")).isEqualTo("  'name'\t=  'anna' # me\r\nbind = \"::\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            host = “a”          | typographic quotes
            trackers = [‘a’]    | typographic quotes
            host\u00a0= "a"     | non-breaking space
            host: "a"           | expected NAME = VALUE
            limit-up = 10MB/s   | the value must be in quotes
            host = "a           | the closing quote is missing
            host = "C:\\Users"  | single quotes
            name = "again"      | "name" is already set on line 2
            """)
    void a_mistake_is_reported_with_its_line_and_cause(String line, String cause) {
        assertThatThrownBy(() -> TomlText.parse("# it’s mine\nname = \"anna\"\n" + line + "\nbind = \"::\"\n"))
                .hasMessageStartingWith("line 3: ")
                .hasMessageContaining(cause);
    }

    @Test
    void old_macintosh_line_endings_are_named() {
        assertThatThrownBy(() -> TomlText.parse("name = \"anna\"\rbind = \"::\"\r"))
                .hasMessageContaining("lines end in CR");
    }
}
