package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that users write fit into a heap of 64 MiB up to their limits, and are refused beyond them. */
@Tag("slow")
@Tag("commands")
class SmallHeapTest {
    @TempDir
    Path folder;

    @Test
    void an_ignore_file() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.writeString(data.resolve("kept"), "text");
        Files.writeString(
                data.resolve(".fileswarmignore"),
                IntStream.range(0, 25_000).mapToObj("*%039d\n"::formatted).collect(Collectors.joining()));
        assertThat(run(0, "push", data.toString(), "--dry-run")).contains("kept");

        Files.writeString(data.resolve(".fileswarmignore"), "x\n".repeat(15 << 19));
        assertThat(run(2, "push", data.toString(), "--dry-run")).contains(".fileswarmignore", "more than 1 MiB");
    }

    @Test
    void the_settings() throws Exception {
        Path settings = Files.createDirectory(folder.resolve("home")).resolve("config.toml");
        Files.writeString(settings, "trackers = [" + "{},".repeat(87_000) + "]");
        assertThat(run(1, "who")).contains("invalid setting \"trackers\"");

        Files.writeString(settings, "trackers = [" + "{},".repeat(5 << 20) + "]");
        assertThat(run(1, "who")).contains("config.toml", "larger than 256 KiB");
    }

    private String run(int status, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--home=" + folder.resolve("home")));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }
}
