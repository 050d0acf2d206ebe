package dev.fileswarm.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowsArgumentsTest {
    /** The first five are the examples of Microsoft's "Parsing C command-line arguments". */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            "a b c" d e               ; a b c|d|e
            "ab\\"c" "\\\\" d         ; ab"c|\\|d
            a\\\\\\b d"e f"g h        ; a\\\\\\b|de fg|h
            a\\\\\\"b c d             ; a\\"b|c|d
            a\\\\\\\\"b c" d e        ; a\\\\b c|d|e
            "C:\\My Files\\" -m "a b" ; C:\\My Files\\|-m|a b
            "say \\" twice" ""        ; say " twice|
            """)
    void a_line_is_split_as_by_the_c_runtime(String line, String words) {
        assertThat(WindowsArguments.split(line)).containsExactly(words.split("\\|", -1));
    }

    @Test
    void joined_words_come_back() {
        List<String> words = List.of("", "日本 語", "C:\\a b\\", "\\\\server\\share", "\"", "a\\\" b", "%PATH% & *");

        assertThat(WindowsArguments.split(WindowsArguments.join(words))).isEqualTo(words);
    }

    @Test
    void the_variable_counts_only_without_arguments_and_a_link_loses_its_single_quotes() {
        Map<String, String> environment = Map.of(WindowsArguments.VARIABLE, "join 'https://a/#b' 'c'");

        assertThat(WindowsArguments.of(new String[0], environment)).containsExactly("join", "https://a/#b", "'c'");
        assertThat(WindowsArguments.of(new String[] {"status"}, environment)).containsExactly("status");
    }
}
