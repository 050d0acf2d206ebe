package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.content.tree.scan.WorkFiles;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Knows the files that programs keep beside the one that they work on. They show that a file is in use even while no process has it open,
 * and they belong to this machine's copy alone.
 */
public final class Companions {
    /** The detail of the obstacle of a database that lacks some of its transactions, and of its log. */
    public static final String PENDING_LOG = "the database is open, or was not closed";

    private static final List<String> LOG_SUFFIXES = List.of("-wal", "-journal");
    private static final Pattern OF_DATABASE = Pattern.compile("(?s)(.+)-(wal|journal|shm)");
    private static final byte[] SQLITE = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    private Companions() {}

    /** Whether a program would come back to the path of this file, so that it must be neither replaced nor renamed. */
    static boolean holdsPath(Path file) throws IOException {
        return WorkFiles.isOpenDocument(file) || hasPendingLog(file);
    }

    /** Whether this is a database whose state is partly in its log, or such a log. SQLite would apply the log to any other version too. */
    static boolean isPending(Path file) throws IOException {
        return hasPendingLog(file) || (isOfDatabase(file) && isPendingLog(file));
    }

    /** Whether this is a database's companion that has no transactions. */
    static boolean isIdle(Path file) throws IOException {
        return isOfDatabase(file) && !isPendingLog(file);
    }

    private static boolean isOfDatabase(Path file) throws IOException {
        Matcher name = OF_DATABASE.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) return false;
        Path database = file.resolveSibling(name.group(1));
        // A new database is empty until its first transaction ends.
        return Files.isRegularFile(database) && (Files.size(database) == 0 || isDatabase(database));
    }

    private static boolean hasPendingLog(Path file) throws IOException {
        for (String suffix : LOG_SUFFIXES) {
            if (isPendingLog(file.resolveSibling(file.getFileName() + suffix)) && isDatabase(file)) return true;
        }
        return false;
    }

    /** A journal that stays between transactions begins with zeros. */
    private static boolean isPendingLog(Path log) throws IOException {
        if (LOG_SUFFIXES.stream().noneMatch(log.toString()::endsWith)
                || log.toFile().length() == 0) return false;
        byte[] start = startOf(log, 1);
        return start.length > 0 && start[0] != 0;
    }

    private static boolean isDatabase(Path file) throws IOException {
        return Arrays.equals(startOf(file, SQLITE.length), SQLITE);
    }

    private static byte[] startOf(Path file, int length) throws IOException {
        if (!Files.isRegularFile(file)) return new byte[0];
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(length);
        } catch (NoSuchFileException gone) {
            return new byte[0];
        }
    }
}
