package dev.fileswarm.agent.download.targets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where streamed downloads lie until they have been passed on. What a killed agent left there is of use to nobody. */
final class StreamFolder {
    private static final Logger log = LoggerFactory.getLogger(StreamFolder.class);

    private final Path folder;

    private StreamFolder(Path folder) {
        this.folder = folder;
    }

    /** Deletes what was left. Only for the one agent of a home. */
    static StreamFolder emptied(Path folder) {
        if (Files.exists(folder)) {
            try (Stream<Path> below = Files.walk(folder)) {
                List<Path> deepestFirst =
                        below.skip(1).sorted(Comparator.reverseOrder()).toList();
                for (Path left : deepestFirst) Files.delete(left);
            } catch (IOException | UncheckedIOException e) {
                log.warn("cannot delete leftover stream data in {}: {}", folder, e.toString());
            }
        }
        return new StreamFolder(folder);
    }

    /** A fresh folder for one download, which deletes it in the end. */
    Path next() throws IOException {
        Files.createDirectories(folder);
        return Files.createTempDirectory(folder, "stream");
    }
}
