package dev.fileswarm.agent.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowsWordTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            C:\\docs\\a.txt     | C:\\docs\\a.txt
            C:\\My Files\\      | "C:\\My Files\\\\"
            \\\\server\\c$\\日本 | "\\\\server\\c$\\日本"
            a&b                 | "a&b"
            $(calc)`            | "`$(calc)``"
            a" & calc           | "a"" & calc"
            """)
    void no_part_of_a_word_runs_in_either_shell(String word, String quoted) {
        assertThat(ShellWord.forWindows(word)).isEqualTo(quoted);
    }
}
