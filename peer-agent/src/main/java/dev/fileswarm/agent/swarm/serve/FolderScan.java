package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeLimits;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Walks a shared folder: plain files and folders; no links, nothing that a dot hides, nothing that may not be read or is {@link OwnFiles}. */
public final class FolderScan {
    private FolderScan() {}

    /** The files of a folder, or of the one that a link points to, and of all below it, by path. */
    public static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        Path root = RealPaths.of(folder);
        walk(root, root, below -> requireShallow(root, below), (file, attributes) -> files.add(file));
        files.sort(null);
        return files;
    }

    private static void requireShallow(Path root, Path folder) throws FileSystemException {
        if (folder.getNameCount() - root.getNameCount() > TreeLimits.MAX_DEPTH)
            throw new FileSystemException(
                    root.toString(), null, "it has folders more than " + TreeLimits.MAX_DEPTH + " levels deep");
    }

    interface OnFolder {
        void folder(Path folder) throws IOException;
    }

    interface OnFile {
        void file(Path file, BasicFileAttributes attributes) throws IOException;
    }

    /** Whether a path below the root is left out because of what it is called or is, or one above it. */
    static boolean isHidden(Path root, Path path) {
        if (path.equals(root)) return false;
        for (Path above = path; !above.equals(root); above = above.getParent()) {
            if (above.getFileName().toString().startsWith(".") || OwnFiles.isOne(above)) return true;
        }
        return false;
    }

    static void walk(Path root, Path start, OnFolder onFolder, OnFile onFile) throws IOException {
        walk(start, path -> isHidden(root, path), onFolder, (file, attributes) -> {
            if (attributes.isRegularFile()) onFile.file(file, attributes);
        });
    }

    /** Unlike the other methods, passes links and special files on too. */
    static void walk(Path start, Predicate<Path> isLeftOut, OnFolder onFolder, OnFile onFile) throws IOException {
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (isLeftOut.test(folder)) return FileVisitResult.SKIP_SUBTREE;
                onFolder.folder(folder);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!isLeftOut.test(file)) onFile.file(file, attributes);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE; // gone meanwhile, or not ours to read
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
