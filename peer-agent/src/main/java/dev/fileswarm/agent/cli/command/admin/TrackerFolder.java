package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.protocol.TrackerFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The data folder of a tracker on this machine. */
record TrackerFolder(Path path) {
    private static final Path OF_SERVICE = Path.of("/var/lib/fileswarm-tracker");
    private static final Duration MAX_START_TIME = Duration.ofMinutes(5);

    /** The usual folders whose token this account can read: in the command's home, the account's own, and the system service's. */
    static List<TrackerFolder> usual(Surroundings surroundings, Home chosen) {
        Path named = Objects.requireNonNullElse(chosen.shared(), chosen.folder());
        String home = surroundings.environment().getOrDefault("FILESWARM_HOME", "");
        Path parent = home.isBlank()
                ? surroundings.userHome().resolve(TrackerFile.DEFAULT_HOME)
                : surroundings.resolve(Path.of(home));
        return Stream.of(
                        named.resolve(TrackerFile.DEFAULT_FOLDER),
                        named,
                        parent.resolve(TrackerFile.DEFAULT_FOLDER),
                        OF_SERVICE)
                .distinct()
                .map(TrackerFolder::new)
                .filter(folder -> Files.isReadable(folder.tokenFile()))
                .toList();
    }

    Path tokenFile() {
        return TrackerFile.OPERATOR_TOKEN.in(path);
    }

    /** The addresses of the tracker's last start, the local one first.  */
    List<TrackerAddress> addresses() throws IOException {
        Path file = TrackerFile.ADDRESSES.in(path);
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .map(TrackerAddress::parse)
                            .toList()
                    : List.of();
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ErrorCode.BAD_CONFIG, file + " is damaged", e.getMessage(), "restart the tracker");
        }
    }

    /** Whether a first start has recently made the token, and has not got as far as listening. */
    boolean isStarting() throws IOException {
        return addresses().isEmpty()
                && Files.exists(tokenFile())
                && Files.getLastModifiedTime(tokenFile())
                        .toInstant()
                        .isAfter(Instant.now().minus(MAX_START_TIME));
    }

    CommandFailure notReady(String why) {
        return new CommandFailure(
                ErrorCode.TRACKER_UNREACHABLE,
                "the tracker of " + path + " is still starting, or has stopped",
                why,
                Advice.toRepeat("repeat the command once the tracker says that it is listening"));
    }

    /** Whether the address leads to this folder's tracker: by its certificate, or else by its URL. */
    boolean isAt(TrackerAddress other) throws IOException {
        String url = other.url().replace("//localhost:", "//127.0.0.1:");
        return addresses().stream()
                .anyMatch(own -> other.pin() == null
                        ? own.url().equals(url)
                        : other.pin().equals(own.pin()));
    }
}
