package dev.fileswarm.tracker.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a tracker that runs as a system service shows to the other accounts of its host. */
@Needs(Needs.Ability.PROCESS_DETAILS)
@Tag("slow")
@Tag("tracker")
class SharedHostTest {
    /** Sets up both streams as systemd does. */
    private static final String AS_SERVICE =
            "exec 2>&1; export JOURNAL_STREAM=$(stat -L -c %d:%i /proc/$$/fd/1); exec \"$@\"";

    private static final String LISTENING = "0A";

    @TempDir
    static Path data;

    private static RunningTracker tracker;

    @BeforeAll
    static void start() {
        ProcessBuilder process = RunningTracker.process(data, "--bind", "0.0.0.0");
        process.command().addAll(0, List.of("bash", "-c", AS_SERVICE, "bash"));
        tracker = RunningTracker.start(process);
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @Test
    void the_journal_gets_the_paths_of_the_secrets_instead_of_the_secrets() throws IOException {
        Path linkFile = data.resolve("join-link");
        Path tokenFile = data.resolve("operator-token");
        String link = Files.readAllLines(linkFile).getFirst();

        assertThat(link).contains("join link", "https://");
        assertThat(Files.getPosixFilePermissions(linkFile)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(String.join("\n", tracker.lines()))
                .contains(linkFile.toString(), tokenFile.toString())
                .doesNotContain(
                        link.substring(link.lastIndexOf('.') + 1),
                        Files.readString(tokenFile).strip());
    }

    @Test
    void only_the_api_and_the_management_port_listen() throws IOException {
        Path process = Path.of("/proc", Long.toString(tracker.pid()));
        Set<String> open = openFiles(process);
        List<String> sockets = new ArrayList<>(Files.readAllLines(process.resolve("net/tcp")));
        if (Files.exists(process.resolve("net/tcp6"))) sockets.addAll(Files.readAllLines(process.resolve("net/tcp6")));

        assertThat(sockets.stream()
                        .map(line -> line.strip().split(" +"))
                        .filter(columns -> columns[3].equals(LISTENING) && open.contains("socket:[" + columns[9] + "]"))
                        .map(columns -> columns[1])
                        .distinct())
                .hasSize(2);
    }

    private static Set<String> openFiles(Path process) throws IOException {
        Set<String> targets = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    targets.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException closed) {
                    // A listening socket stays open.
                }
            }
        }
        return targets;
    }
}
