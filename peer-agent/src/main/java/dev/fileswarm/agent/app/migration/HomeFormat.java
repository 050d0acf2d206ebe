package dev.fileswarm.agent.app.migration;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The number in {@link HomeFile#FORMAT}, which counts the {@link Migration}s that a home has completed. Without the file it is 0. */
public final class HomeFormat {
    private static final Migration[] MIGRATIONS = Migration.values();

    private HomeFormat() {}

    /** Only reads. Fails if a later release has written the home. */
    public static boolean isOutdated(Path home) throws AgentException, StoreException {
        return read(home) < MIGRATIONS.length;
    }

    /**
     * Runs the migrations that are due, and records each as it ends, so that the next call goes on after a kill or a failure. The caller
     * holds the home's lock. Fails, and changes nothing, if a later release has written the home.
     */
    public static void migrate(Path home) throws AgentException, IOException {
        for (int format = read(home); format < MIGRATIONS.length; format++) {
            try {
                MIGRATIONS[format].run(home);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            DurableFiles.write(HomeFile.FORMAT.in(home), (format + 1) + "\n");
        }
    }

    private static int read(Path home) throws AgentException, StoreException {
        Path file = HomeFile.FORMAT.in(home);
        if (!Files.exists(file)) return 0;
        String text;
        try {
            text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        } catch (IOException e) {
            throw StoreException.of(e, "read", file);
        }
        if (!text.matches("[0-9]{1,9}"))
            throw ErrorCode.BAD_FILE.exception(
                    file + " is damaged", "delete it, and run the latest release that has used this home");
        int format = Integer.parseInt(text);
        if (format > MIGRATIONS.length)
            throw ErrorCode.HOME_TOO_NEW.exception(
                    "a later release of Fileswarm has written " + home + ": its format is " + format
                            + ", and this release reads up to " + MIGRATIONS.length,
                    "upgrade Fileswarm on this machine, or choose another home with --home DIR");
        return format;
    }
}
