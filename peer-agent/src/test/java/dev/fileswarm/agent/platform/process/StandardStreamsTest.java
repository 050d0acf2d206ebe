package dev.fileswarm.agent.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@OnEveryPlatform
@Timeout(60)
class StandardStreamsTest {
    /** Takes the kinds of the three streams, and a command line. */
    private static final String CONNECT = """
            import fcntl, os, struct, subprocess, sys, termios
            terminal = os.openpty()[1]
            fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("4H", 24, 123, 0, 0))
            kinds = {"terminal": terminal, "null": os.open(os.devnull, os.O_RDWR), "pipe": os.pipe()[1],
                     "file": os.open("file", os.O_RDWR | os.O_CREAT)}
            stdin, stdout, stderr = (kinds[kind] for kind in sys.argv[1].split())
            sys.exit(subprocess.call(sys.argv[2:], stdin=stdin, stdout=stdout, stderr=stderr))
            """;

    private final Platform platform;

    StandardStreamsTest(Platform platform) {
        this.platform = platform;
    }

    @ParameterizedTest
    @CsvSource({
        "terminal terminal file, terminal terminal file 123 0 apart",
        "null pipe terminal, other pipe terminal 0 123 apart",
        "file pipe pipe, file pipe pipe 0 0 joined"
    })
    @Needs(Ability.POSIX_PROGRAMS)
    void each_stream_is_judged_by_itself(String kinds, String expected, @TempDir Path folder) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder =
                new ProcessBuilder("python3", "-c", CONNECT, kinds, java, Report.class.getName(), platform.name());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));

        assertThat(builder.directory(folder.toFile()).start().waitFor()).isZero();

        assertThat(folder.resolve("report")).hasContent(expected);
    }

    static final class Report {
        private Report() {}

        public static void main(String[] arguments) throws IOException {
            StandardStreams streams = StandardStreams.of(Platform.valueOf(arguments[0]));
            List<String> words = new ArrayList<>();
            for (int descriptor = StandardStreams.IN; descriptor <= StandardStreams.ERR; descriptor++) {
                if (streams.isTerminal(descriptor)) words.add("terminal");
                else if (streams.isPipe(descriptor)) words.add("pipe");
                else words.add(streams.isRegularFile(descriptor) ? "file" : "other");
            }
            words.add(streams.columns(StandardStreams.OUT) + " " + streams.columns(StandardStreams.ERR));
            words.add(streams.areOutputsJoined() ? "joined" : "apart");
            Files.writeString(Path.of("report"), String.join(" ", words));
        }
    }
}
