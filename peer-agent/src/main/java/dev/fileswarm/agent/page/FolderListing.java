package dev.fileswarm.agent.page;

import dev.fileswarm.agent.service.AgentException;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a folder of this machine holds, to choose from: a page learns no paths from the browser.
 *
 * @param path absolute
 * @param parent null at the top
 * @param entries folders first, without those whose names start with a dot, which are not offered either
 * @param isCut whether there are more
 */
record FolderListing(String path, String parent, List<Entry> entries, boolean isCut) {
    private static final int MAX_ENTRIES = 5_000;

    /** @param size 0 for a folder */
    record Entry(String name, boolean isFolder, long size) {}

    /** @param path null for where downloads usually go */
    static FolderListing of(String path) throws AgentException {
        Path folder = path == null ? downloads() : folder(path);
        List<Entry> entries = new ArrayList<>();
        boolean isCut = false;
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, FolderListing::isShown)) {
            for (Path entry : all) {
                isCut = entries.size() == MAX_ENTRIES;
                if (isCut) break;
                File file = entry.toFile(); // which tells a size of 0 where the file has just gone
                entries.add(new Entry(file.getName(), file.isDirectory(), file.isDirectory() ? 0 : file.length()));
            }
        } catch (IOException e) {
            throw unreadable(folder, e);
        } catch (DirectoryIteratorException e) {
            throw unreadable(folder, e.getCause());
        }
        entries.sort(Comparator.comparing(Entry::isFolder)
                .reversed()
                .thenComparing(Entry::name, String.CASE_INSENSITIVE_ORDER));
        Path parent = folder.getParent();
        return new FolderListing(folder.toString(), parent == null ? null : parent.toString(), entries, isCut);
    }

    private static boolean isShown(Path entry) {
        return !entry.getFileName().toString().startsWith(".")
                && (Files.isDirectory(entry) || Files.isRegularFile(entry));
    }

    private static Path downloads() {
        Path home = Path.of(System.getProperty("user.home"));
        Path downloads = home.resolve("Downloads");
        return Files.isDirectory(downloads) ? downloads : home;
    }

    /** A folder that is there, by its whole path. */
    static Path folder(String path) throws AgentException {
        try {
            Path folder = Path.of(path).normalize();
            if (folder.isAbsolute() && Files.isDirectory(folder)) return folder;
            if (folder.isAbsolute()) throw refused("no such folder: " + folder, "");
        } catch (InvalidPathException e) {
            // told below
        }
        throw refused("\"" + path + "\" is not an absolute path", "start it with /");
    }

    private static AgentException refused(String message, String advice) {
        return new AgentException(AgentException.Kind.NOT_FOUND, "no-such-folder", message, advice);
    }

    private static AgentException unreadable(Path folder, IOException e) {
        String why = e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
        return refused("cannot read " + folder + ": " + why, "");
    }
}
