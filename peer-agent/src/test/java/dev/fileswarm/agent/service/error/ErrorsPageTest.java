package dev.fileswarm.agent.service.error;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ErrorsPageTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "errors.md");
    private static final String REGENERATE = "mvn -pl peer-agent test -Dtest=ErrorsPageTest -Dreference=write";
    private static final String MARKER =
            "<!-- The rest is generated from ErrorCode. Do not edit; run: " + REGENERATE + " -->\n";

    /** By the first error of each section. */
    private static final Map<ErrorCode, String> HEADINGS = Map.of(
            ErrorCode.USAGE, "General",
            ErrorCode.AGENT_ENDING, "Agent and service",
            ErrorCode.JOIN_SECRET_REQUIRED, "Machines",
            ErrorCode.FILE_NOT_FOUND, "Files and disks",
            ErrorCode.NO_SOURCE, "Downloads",
            ErrorCode.ARTIFACT_NOT_FOUND, "Artifacts and rollouts",
            ErrorCode.BAD_HUB_SETTING, "Imports",
            ErrorCode.BAD_BUCKET_SETTING, "Buckets",
            ErrorCode.INBOX_FULL, "Messages");

    @Test
    void the_committed_page_is_the_one_that_the_catalogue_generates() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        String generated = page.substring(0, page.indexOf(MARKER)) + MARKER + codes() + refusals();
        if ("write".equals(System.getProperty("reference"))) Files.writeString(PAGE, generated);

        assertThat(PAGE).as("regenerate it: %s", REGENERATE).hasContent(generated);
    }

    private static String codes() {
        StringBuilder text = new StringBuilder();
        for (ErrorCode code : ErrorCode.values()) {
            if (HEADINGS.containsKey(code))
                text.append("\n### " + HEADINGS.get(code) + "\n\n| Code | Status | Meaning |\n|---|---|---|\n");
            int status = new CommandFailure(code, "", "").status().code();
            text.append("| `" + code.text() + "` | " + status + " | " + code.meaning() + " |\n");
        }
        return text.toString();
    }

    private static String refusals() {
        return """

                ## Refusals by the tracker

                A refusal by the tracker keeps the code of its [REST problem](rest-api.md#conventions), even one that is not listed above.
                The status is 4 for HTTP 401 and 403, 3 for HTTP 404, and otherwise 1, with these exceptions:

                | Refused request | Codes | Status |
                |---|---|---|
                | The command's own | %s | As listed above |
                | The agent's, for a command | %s | As listed above |
                | The sign-in of an agent in the command's process | All | 4 |
                """.formatted(overrides(TrackerCaller.COMMAND), overrides(TrackerCaller.AGENT));
    }

    private static String overrides(TrackerCaller caller) {
        return caller.overrides().stream().map(code -> "`" + code.text() + "`").collect(joining(", "));
    }
}
