package dev.fileswarm.agent.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DroppingOutputTest {
    private static final int LINES = 30_000;
    private static final String PADDING = " ".repeat(99) + "\n";

    private final AtomicLong dropped = new AtomicLong();

    @Test
    @Needs(Ability.POSIX_PROGRAMS) // on Windows, Java's pipe is a socket, which buffers all of these lines
    void a_stalled_reader_later_gets_whole_lines_the_newest_among_them_and_the_rest_is_counted() throws IOException {
        Pipe pipe = Pipe.open();
        try (OutputStream sink = Channels.newOutputStream(pipe.sink());
                BufferedReader reader = new BufferedReader(Channels.newReader(pipe.source(), StandardCharsets.UTF_8))) {
            flood(DroppingOutput.start(sink, Duration.ofMillis(50), dropped::addAndGet));

            List<Integer> beforeLast = reader.lines()
                    .map(line -> Integer.valueOf(line.strip()))
                    .takeWhile(number -> number < LINES)
                    .toList();

            assertThat(beforeLast).isSorted();
            assertThat(dropped.get()).isPositive().isEqualTo(LINES - 1L - beforeLast.size());
        }
    }

    @Test
    void a_reader_that_keeps_up_loses_nothing_to_a_burst() throws IOException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();

        flood(DroppingOutput.start(read, Duration.ofSeconds(30), dropped::addAndGet));

        assertThat(read.toString(StandardCharsets.UTF_8)).hasLineCount(LINES);
    }

    @Test
    void a_reader_that_has_gone_fails_the_write() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream sink = Channels.newOutputStream(pipe.sink())) {
            DroppingOutput output = DroppingOutput.start(sink, Duration.ofSeconds(30), dropped::addAndGet);

            assertThatThrownBy(() -> flood(output)).isInstanceOf(IOException.class);
        }
    }

    private static void flood(OutputStream output) throws IOException {
        for (int number = 1; number <= LINES; number++)
            output.write((number + PADDING).getBytes(StandardCharsets.UTF_8));
        output.flush();
    }
}
