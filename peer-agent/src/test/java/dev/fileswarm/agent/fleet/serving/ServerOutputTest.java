package dev.fileswarm.agent.fleet.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ServerOutputTest {
    @Test
    void every_line_and_every_redraw_gets_the_label() throws IOException {
        assertThat(pass("| ", "lo", "ading\n1%\r2%\r", "\n\nbye")).isEqualTo("| loading\n| 1%\r| 2%\r\n| \n| bye\n");
    }

    @Test
    void without_a_label_nothing_changes() throws IOException {
        assertThat(pass("", "1%\r", "bye")).isEqualTo("1%\rbye");
    }

    private static String pass(String label, String... writes) throws IOException {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        try (ServerOutput output = new ServerOutput(new ServerOutput.Target(target, label))) {
            for (String text : writes) output.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return target.toString(StandardCharsets.UTF_8);
    }
}
