package dev.fileswarm.agent.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time of a name advances with every change of its content, and only then. */
class ModificationTimesTest {
    @TempDir
    private Path folder;

    private long nowSeconds = 100;

    private ModificationTimes open(Path path) {
        return new ModificationTimes(path, () -> Instant.ofEpochSecond(nowSeconds));
    }

    @Test
    void aChangeIsLaterThanEveryEarlierResponse() {
        ModificationTimes times = open(folder);
        times.of("tag", "good");
        nowSeconds = 110;

        assertThat(times.of("tag", "good").getEpochSecond()).isEqualTo(100);
        assertThat(times.of("tag", "bad").getEpochSecond()).isEqualTo(111);
        nowSeconds = 50;
        assertThat(times.of("tag", "good").getEpochSecond()).isEqualTo(112);
    }

    @Test
    void aRestartKeepsTheTimeUnlessTheContentHasChanged() {
        open(folder).of("kept", "one");
        open(folder).of("moved", "one");
        nowSeconds = 200;

        assertThat(open(folder).of("kept", "one").getEpochSecond()).isEqualTo(100);
        assertThat(open(folder).of("moved", "two").getEpochSecond()).isEqualTo(200);
    }

    @Test
    void worksWithoutAUsableFolder() throws IOException {
        ModificationTimes times = open(Files.createFile(folder.resolve("file")));
        times.of("tag", "one");
        nowSeconds = 200;

        assertThat(times.of("tag", "one").getEpochSecond()).isEqualTo(100);
    }
}
