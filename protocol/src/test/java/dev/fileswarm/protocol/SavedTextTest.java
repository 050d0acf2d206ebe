package dev.fileswarm.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedTextTest {
    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    void unicode_is_read_without_its_mark(Charset charset, boolean hasMark) {
        for (String text : List.of("", "a", "café\r\n省く 😀 \ufffd\n")) {
            byte[] bytes = ((hasMark ? "\ufeff" : "") + text).getBytes(charset);

            assertThat(SavedText.decode(bytes)).isEqualTo(text);
            assertThat(new SavedText(bytes, StandardCharsets.UTF_8).lenient()).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, line 2: invalid UTF-8",
        "UTF-16LE, line 1: a NUL byte",
        "UTF-16BE, line 1: a NUL byte",
        "X-UTF-32LE-BOM, line 1: a NUL byte"
    })
    void another_encoding_is_refused_with_its_line(Charset charset, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedText.decode("a\ncafé\n".getBytes(charset)))
                .withMessageStartingWith(reason)
                .withMessageEndingWith("save the file as UTF-8");
    }

    @Test
    void an_offset_counts_the_mark_and_invalid_bytes() {
        byte[] bytes = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf, (byte) 0xe9, ' ', (byte) 0xc3, (byte) 0xa9, 'x'};
        SavedText saved = new SavedText(bytes, StandardCharsets.UTF_8);

        assertThat(saved.byteOffsetOf(saved.lenient().indexOf('x'))).isEqualTo(7);
    }

    @Test
    void a_cut_character_is_refused_or_replaced() {
        byte[] cut = Arrays.copyOf("\ufeffab".getBytes(StandardCharsets.UTF_16LE), 5);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedText.decode(cut))
                .withMessageContaining("invalid UTF-16LE");
        assertThat(new SavedText(cut, StandardCharsets.UTF_8).lenient()).isEqualTo("a\ufffd");
    }
}
