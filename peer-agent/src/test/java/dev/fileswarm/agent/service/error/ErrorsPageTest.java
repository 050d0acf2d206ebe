package dev.fileswarm.agent.service.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ErrorsPageTest {
    /** A string literal in the place of an error's code. */
    private static final Pattern LITERAL_CODE = Pattern.compile("""
            (?: CommandFailure\\.(?:failed|notFound|notAllowed)\\( | (?:ExitStatus|AgentException\\.Kind)\\.[A-Z_]+, )
            \\s* "([a-z-]+)",
            """, Pattern.COMMENTS);

    @Test
    void every_error_code_is_listed() throws IOException {
        assertListed(Stream.of(ErrorCode.values()).map(ErrorCode::text));
    }

    @Test
    void every_code_that_is_a_literal_in_the_source_is_listed() throws IOException {
        Set<String> codes = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                LITERAL_CODE.matcher(Files.readString(file)).results().forEach(match -> codes.add(match.group(1)));
            }
        }

        assertThat(codes).contains("agent-ended", "usage", "port-unavailable");
        assertListed(codes.stream());
    }

    private static void assertListed(Stream<String> codes) throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "errors.md"));

        assertThat(codes.filter(code -> !page.contains("`" + code + "`")))
                .as("codes that docs/reference/errors.md lacks")
                .isEmpty();
    }
}
