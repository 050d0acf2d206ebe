package dev.fileswarm.agent.fleet.hook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HookLogTest {
    private static final String FRAME = "  File \"/srv/app/current/modèle.py\", line 12, in load";

    @TempDir
    Path folder;

    private String tailOf(String output) throws IOException {
        Path file = Files.writeString(folder.resolve("hook.log"), "an earlier run\n");
        HookLog log = new HookLog(file);
        Files.writeString(file, output, StandardOpenOption.APPEND);
        return log.tail();
    }

    @Test
    void long_output_is_cut_between_lines() throws IOException {
        String tail = tailOf("Traceback:\n" + (FRAME + "\n").repeat(5_000) + "KeyError: 'port'\n");

        assertThat(tail)
                .startsWith("...\n" + FRAME)
                .endsWith(FRAME + "\nKeyError: 'port'")
                .hasSizeBetween(800, 950);
        assertThat(tail.lines().distinct()).containsExactly("...", FRAME, "KeyError: 'port'");
    }

    @Test
    void a_last_line_that_is_too_long_keeps_its_start() throws IOException {
        assertThat(tailOf("starting\nValueError: " + "x".repeat(5_000)))
                .startsWith("...\nValueError: x")
                .endsWith("x...")
                .hasSizeLessThan(950);
    }

    @Test
    void a_cut_leaves_no_part_of_a_secret() throws IOException {
        String token = "hf_" + "Z".repeat(34);

        assertThat(tailOf("+ login " + token)).isEqualTo("+ login ***");
        assertThat(tailOf("x".repeat(890) + " " + token)).doesNotContain("Z");
        assertThat(tailOf(token + " " + "x".repeat((64 << 10) - 30))).doesNotContain("Z");
    }

    @Test
    void earlier_runs_are_left_out() throws IOException {
        assertThat(tailOf("one\ntwo\n")).isEqualTo("one\ntwo");
        assertThat(tailOf("")).isEmpty();
    }
}
