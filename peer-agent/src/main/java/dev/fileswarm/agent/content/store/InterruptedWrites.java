package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.layout.StoreFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the temporary files that {@link DurableFiles} leaves when its process is killed. */
@NullMarked
public final class InterruptedWrites {
    private static final Logger log = LoggerFactory.getLogger(InterruptedWrites.class);

    private static final Pattern NAME = Pattern.compile("\\..+\\d\\.tmp");

    private InterruptedWrites() {}

    /** Cleans a home, which may also hold the user's files. */
    public static void deleteInHome(Path home) {
        delete(list(home).filter(OwnFiles::isOne));
        Path store = HomeFile.STORE.in(home);
        Stream.of(StoreFile.WATCHES, StoreFile.SYNCS, StoreFile.HISTORY, StoreFile.LINKS)
                .forEach(folder -> deleteIn(folder.in(store)));
        Stream.of(StoreFile.PUBLIC_TREES, StoreFile.PRIVATE_TREES, StoreFile.WORKING_COPIES)
                .flatMap(parent -> list(parent.in(store)))
                .forEach(InterruptedWrites::deleteIn);
    }

    /** Cleans a folder that holds only Fileswarm's own files. */
    public static void deleteIn(Path folder) {
        delete(list(folder));
    }

    private static void delete(Stream<Path> candidates) {
        for (Path file : candidates.toList()) {
            try {
                if (NAME.matcher(String.valueOf(file.getFileName())).matches()) Files.deleteIfExists(file);
            } catch (IOException e) {
                log.debug("cannot delete {}: {}", file, e.toString());
            }
        }
    }

    private static Stream<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList().stream();
        } catch (IOException | UncheckedIOException missingOrUnreadable) {
            return Stream.empty();
        }
    }
}
