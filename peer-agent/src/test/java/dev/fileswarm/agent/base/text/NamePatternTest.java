package dev.fileswarm.agent.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamePatternTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *.txt        | a.txt   | true
            *.txt        | .a.txt  | false
            .*           | .a      | true
            **.{a,b*}    | x.bc    | true
            *.{a,b}      | x.c     | false
            {a,b}{,1}-?  | b-😀    | true
            {[,}],x}y    | }y      | true
            \\{a,b}*     | {a,b}c  | true
            {a\\,b}      | a,b     | true
            [!a-c]x      | bx      | false
            [{]a         | {a      | true
            caf\u00e9*   | cafe\u0301 | true
            caf?         | cafe\u0301 | true
            """)
    void a_pattern_matches_as_in_a_shell(String pattern, String name, boolean matches) {
        assertThat(NamePattern.parse(pattern).orElseThrow().matches(name)).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "a[b", "{a,b", "{a,{b,c}}", "*\\"})
    void other_text_is_no_pattern(String text) {
        assertThat(NamePattern.parse(text)).isEmpty();
    }

    /** A backtracking matcher would never end. */
    @Test
    void many_stars_and_groups_are_harmless() {
        assertThat(NamePattern.parse("*a".repeat(40) + "b").orElseThrow().matches("a".repeat(200)))
                .isFalse();
        assertThat(NamePattern.parse("{a,a}".repeat(100))).isEmpty();
    }
}
