package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The caches that Python writes beside the modules that it imports. They are no user's data. */
public final class Bytecode {
    public static final String FOLDER = "__pycache__";

    /** Numba keeps its compiled functions in the same folder. */
    private static final List<String> SUFFIXES = List.of(".pyc", ".nbc", ".nbi");

    /** A magic number and the flags of PEP 552. */
    private static final int HEADER_BYTES = 8;

    private static final int UNCHECKED_HASH = 1;
    private static final int CHECKED_HASH = 3;

    private Bytecode() {}

    /** Whether the entry is a file that Python may replace at any import. */
    public static boolean isCache(TreeEntry entry) {
        return entry instanceof TreeEntry.File
                && entry.path().contains(FOLDER)
                && TreePaths.name(TreePaths.parent(entry.path())).equals(FOLDER)
                && SUFFIXES.stream().anyMatch(entry.path()::endsWith);
    }

    /** Whether the path is a cache file or the folder for them, and not a link. */
    public static boolean isCacheOrFolder(Path path) {
        return isCacheFile(path) || isCacheFolder(path);
    }

    /**
     * Whether every receiver would compile this file again, or all files of this folder. That is so for a cache that
     * records the mtime of its source, since a tree has no times.
     */
    public static boolean isStaleElsewhere(Path path) {
        if (!isCacheFolder(path)) return isStaleFile(path);
        try {
            List<Path> files = list(path);
            return !files.isEmpty() && files.stream().allMatch(Bytecode::isStaleFile);
        } catch (IOException e) {
            return false; // the scan reports it
        }
    }

    /** Deletes the caches of a folder's modules, as far as this account may. */
    public static void deleteIn(Path folder) throws IOException {
        Path caches = folder.resolve(FOLDER);
        if (!isCacheFolder(caches)) return;
        try {
            caches.toFile().setWritable(true);
            for (Path file : list(caches)) {
                if (isCacheFile(file)) Disk.current().delete(file);
            }
            Disk.current().delete(caches);
        } catch (FileSystemException e) {
            // The folder has other files or belongs to another account, so it stays like anything that was added.
        }
    }

    private static boolean isStaleFile(Path file) {
        if (!isCacheFile(file)) return false;
        String name = file.getFileName().toString();
        if (!Files.exists(file.resolveSibling("../" + name.substring(0, name.indexOf('.')) + ".py"))) return false;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] header = Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES);
            int flags = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt(Integer.BYTES);
            return flags != UNCHECKED_HASH && flags != CHECKED_HASH;
        } catch (IOException e) {
            return false; // the scan reports it
        }
    }

    private static boolean isCacheFolder(Path path) {
        return path.endsWith(FOLDER) && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean isCacheFile(Path path) {
        return hasCacheName(path) && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean hasCacheName(Path path) {
        Path parent = path.getParent();
        return parent != null && parent.endsWith(FOLDER) && SUFFIXES.stream().anyMatch(path.toString()::endsWith);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        }
    }
}
