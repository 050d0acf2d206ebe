package dev.fileswarm.agent.base.layout;

import dev.fileswarm.protocol.TrackerFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the files of any home and of any tracker's data folder, which hold keys, tokens and messages, and are never shared.
 * The user's other files in those folders are shared as usual.
 */
public final class OwnFiles {
    private static final Set<String> OF_HOME =
            Stream.of(HomeFile.values()).map(HomeFile::relativePath).collect(Collectors.toUnmodifiableSet());
    private static final Set<String> OF_TRACKER = Stream.of(TrackerFile.values())
            .map(TrackerFile::relativePath)
            .flatMap(name -> Stream.of(name, name + TrackerFile.NEW_SUFFIX, name + TrackerFile.FORMER_SUFFIX))
            .collect(Collectors.toUnmodifiableSet());

    /** Starts the name of a key that is being written, or that was set aside. */
    private static final String KEY_COPY_PREFIX = HomeFile.KEY.relativePath() + ".";

    /** Starts the name of a folder in which history keeps files on another disk than the home's. */
    public static final String SHELF_PREFIX = ".fileswarm-history.";

    /** Starts the names of the marker and the staging folder in a synced folder. */
    public static final String SYNC_PREFIX = ".fileswarm-sync";

    private OwnFiles() {}

    /** Whether the path is one of them, or lies below one. */
    public static boolean hold(Path path) {
        Path parent = path.getParent();
        return parent != null && (isOne(path) || hold(parent));
    }

    /** Reads the disk only if the path has one of their names. */
    public static boolean isOne(Path path) {
        String text = path.toString(); // several times faster than getFileName, and a scan asks for every entry
        String name = text.substring(text.lastIndexOf(File.separatorChar) + 1);
        return name.startsWith(SHELF_PREFIX)
                || name.startsWith(SYNC_PREFIX)
                || (isNameInHome(name) && isHome(path.resolveSibling("")))
                || (OF_TRACKER.contains(name) && isTrackerFolder(path.resolveSibling("")));
    }

    /** A crash can leave {@code .NAME123.tmp}, which was about to replace NAME. */
    private static boolean isNameInHome(String name) {
        return OF_HOME.contains(name.endsWith(".tmp") ? name.replaceFirst("^\\.(.+?)\\d+\\.tmp$", "$1") : name)
                || name.startsWith(KEY_COPY_PREFIX);
    }

    /** A home may lack its settings or its key, and other programs also have a file with one of those names. */
    private static boolean isHome(Path folder) {
        return folder.endsWith(TrackerFile.DEFAULT_HOME)
                || Files.exists(StoreFile.CATALOGUE.in(HomeFile.STORE.in(folder)))
                || (Files.exists(HomeFile.KEY.in(folder))
                        && (Files.exists(HomeFile.CONFIG.in(folder)) || Files.exists(HomeFile.CLUSTER.in(folder))));
    }

    /** The operator deletes the token to replace it, and a store that runs on its own has none. */
    private static boolean isTrackerFolder(Path folder) {
        return Files.exists(TrackerFile.OPERATOR_TOKEN.in(folder))
                || Files.exists(TrackerFile.JOURNAL.in(folder))
                || (Files.exists(TrackerFile.LAST_START.in(folder)) && Files.exists(TrackerFile.ADDRESSES.in(folder)));
    }
}
