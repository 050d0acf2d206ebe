package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The files in which Finder and Explorer keep a folder's view, its thumbnails and the attributes of its other files. */
public final class DesktopFiles {
    private static final Set<String> NAMES = Set.of(".DS_Store", "Thumbs.db", "desktop.ini");
    private static final String APPLE_DOUBLE_PREFIX = "._";

    private DesktopFiles() {}

    public static boolean isName(String name) {
        return name.startsWith(APPLE_DOUBLE_PREFIX) || NAMES.contains(name);
    }

    /** Whether the path is such a file, and not a folder or a link of that name. */
    public static boolean isOne(Path path) {
        return isName(PathNames.current().treePath(path.getFileName()))
                && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Empties a folder that has nothing else, as far as this account may. Beside other files they stay, since they describe those. */
    public static void deleteIfAlone(Path folder) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (!isOne(child)) return;
                found.add(child);
            }
            for (Path file : found) Disk.current().delete(file);
        } catch (FileSystemException e) {
            // The folder belongs to another account, so it stays like one with other files.
        }
    }
}
