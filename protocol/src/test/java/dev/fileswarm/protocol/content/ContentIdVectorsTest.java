package dev.fileswarm.protocol.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.InvalidValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the parser against docs/internals/content-id-vectors.txt. */
class ContentIdVectorsTest {
    private static final Path VECTORS = Path.of("..", "docs", "internals", "content-id-vectors.txt");

    static List<String> of(String kind) throws IOException {
        return Files.readAllLines(VECTORS).stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> line.substring(kind.length())
                        .replaceFirst("^R", "a".repeat(64))
                        .replaceFirst("^X", "A".repeat(64))
                        .replaceFirst("^Z", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"))
                .toList();
    }

    static List<String> ids() throws IOException {
        return of("ok ");
    }

    static List<String> others() throws IOException {
        return of("no ");
    }

    @ParameterizedTest
    @MethodSource("ids")
    void an_id_has_the_listed_chunks(String line) {
        String[] words = line.split(" ", -1);
        ContentId id = ContentId.parse(words[0]);
        ChunkLayout layout = id.layout();
        assertThat(layout.chunkCount()).isEqualTo(Integer.parseInt(words[1]));
        assertThat(layout.maxChunkLength()).isEqualTo(Long.parseLong(words[2]));
        if (layout.chunkCount() > 0)
            assertThat(layout.chunkOffset(new ChunkIndex(layout.chunkCount() - 1)))
                    .isEqualTo(Long.parseLong(words[3]));
        assertThat(id).hasToString(words[0]);
    }

    @ParameterizedTest
    @MethodSource("others")
    void other_text_is_refused(String text) {
        assertThatThrownBy(() -> ContentId.parse(text)).isInstanceOf(InvalidValue.OfContentId.class);
    }
}
