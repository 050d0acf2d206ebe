package dev.fileswarm.agent.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ErrorsPageTest {
    @Test
    void every_error_code_is_listed() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "errors.md"));

        assertThat(Stream.of(ErrorCode.values()).map(ErrorCode::text))
                .as("codes for docs/reference/errors.md")
                .allMatch(code -> page.contains("`" + code + "`"));
    }
}
