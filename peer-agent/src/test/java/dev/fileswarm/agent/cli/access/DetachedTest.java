package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DetachedTest {
    @Test
    void without_setsid_the_child_survives_the_signals_of_a_terminal(@TempDir Path emptyPath) throws Exception {
        ProcessBuilder builder = detachedCat();
        builder.environment().put("PATH", emptyPath.toString());
        Process child = builder.start();
        try (Writer in = child.outputWriter();
                BufferedReader out = child.inputReader()) {
            assertThat(echo("started", in, out)).isEqualTo("started");

            String signals = "kill -INT $0 && kill -HUP $0 && kill -QUIT $0";
            Process kill = new ProcessBuilder("sh", "-c", signals, Long.toString(child.pid())).start();

            assertThat(kill.waitFor()).isZero();
            assertThat(echo("alive", in, out)).isEqualTo("alive");
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void with_setsid_the_child_keeps_its_pid_and_leads_a_new_session() throws IOException {
        Process child = detachedCat().start();
        try (Writer in = child.outputWriter();
                BufferedReader out = child.inputReader()) {
            assertThat(echo("started", in, out)).isEqualTo("started");

            String[] stat =
                    Files.readString(Path.of("/proc/" + child.pid() + "/stat")).split(" ", -1);

            assertThat(stat[1]).as("program").isEqualTo("(cat)");
            assertThat(stat[5]).as("session").isEqualTo(Long.toString(child.pid()));
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void the_child_does_not_ignore_what_its_starter_ignores() throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "trap '' TERM; exec \"$@\"", "sh"));
        command.addAll(Detached.PREFIX);
        command.addAll(List.of("sh", "-c", "kill $$"));

        assertThat(new ProcessBuilder(command).start().waitFor()).isEqualTo(143);
    }

    private static ProcessBuilder detachedCat() {
        List<String> command = new ArrayList<>(Detached.PREFIX);
        command.add("/bin/cat");
        return new ProcessBuilder(command);
    }

    private static String echo(String line, Writer in, BufferedReader out) throws IOException {
        in.write(line + "\n");
        in.flush();
        return out.readLine();
    }
}
