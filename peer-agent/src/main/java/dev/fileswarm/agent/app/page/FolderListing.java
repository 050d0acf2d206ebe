package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a folder on this machine, for the page's folder picker: a browser reveals no paths.
 *
 * @param path absolute
 * @param parent null for the root
 * @param entries in no order, and without hidden ones, which are never offered
 */
@NullMarked
record FolderListing(String path, @Nullable String parent, List<Entry> entries) {
    /** A file, or a folder with a size of 0. */
    record Entry(String name, boolean isFolder, long size) {}

    static FolderListing of(String path) throws AgentException {
        Path folder = folder(path);
        List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) describe(child).ifPresent(entries::add);
        } catch (IOException e) {
            throw unreadable(folder, e);
        } catch (DirectoryIteratorException e) {
            throw unreadable(folder, Objects.requireNonNull(e.getCause()));
        }
        Path parent = folder.getParent();
        return new FolderListing(folder.toString(), parent == null ? null : parent.toString(), entries);
    }

    /** Parses the absolute path of an existing folder. */
    static Path folder(String path) throws AgentException {
        Path folder = absolute(path).normalize();
        if (!Files.isDirectory(folder)) throw notFound("no such folder: " + folder, "choose another folder");
        return folder;
    }

    static Path absolute(String path) throws AgentException {
        try {
            Path parsed = Path.of(path);
            if (parsed.isAbsolute()) return parsed;
        } catch (InvalidPathException e) {
            throw notFound("invalid path: " + e.getReason(), "");
        }
        throw notFound(
                "\"" + path + "\" is not an absolute path",
                "start it with " + Path.of("").toAbsolutePath().getRoot());
    }

    private static Optional<Entry> describe(Path child) {
        String name = String.valueOf(child.getFileName());
        if (name.startsWith(".")) return Optional.empty();
        try {
            BasicFileAttributes attributes = Files.readAttributes(child, BasicFileAttributes.class);
            if (attributes.isDirectory()) return Optional.of(new Entry(name, true, 0));
            return attributes.isRegularFile()
                    ? Optional.of(new Entry(name, false, attributes.size()))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // a broken link, or an entry that was just deleted
        }
    }

    private static AgentException unreadable(Path folder, IOException e) {
        String why = e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
        return notFound("cannot read " + folder + ": " + why, "");
    }

    private static AgentException notFound(String message, String advice) {
        return ErrorCode.NO_SUCH_FOLDER.exception(message, advice);
    }
}
