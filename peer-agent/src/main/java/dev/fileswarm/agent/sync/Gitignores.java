package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.GlobList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** Finds the {@code .gitignore} files of a folder that have no ignore file of Fileswarm beside them, and what they list. Not thread-safe. */
@NullMarked
final class Gitignores {
    private static final String NAME = ".gitignore";
    private static final int MAX_BYTES = 1 << 20;

    private final Path root;
    private final Map<String, GlobList> byFolder = new HashMap<>();
    private final Set<Path> used = new LinkedHashSet<>();
    private long listed;

    Gitignores(Path root) {
        this.root = root;
    }

    /** Takes each file that the sync would publish. As in Git, nothing comes back below a folder that is listed. */
    void examine(String path) {
        List<String> names = List.of(path.split("/", -1));
        for (int end = 1; end <= names.size(); end++) {
            for (int depth = end - 1; depth >= 0; depth--) {
                String folder = String.join("/", names.subList(0, depth));
                GlobList.Match match = byFolder.computeIfAbsent(folder, this::read)
                        .match(names.subList(depth, end), end < names.size());
                if (match == GlobList.Match.NONE) continue;
                used.add(fileIn(folder));
                if (match == GlobList.Match.NEGATED) break;
                listed++;
                return;
            }
        }
    }

    private Path fileIn(String folder) {
        return PathNames.current().locate(root, TreePaths.child(folder, NAME));
    }

    /** A file that cannot be used is not offered. */
    private GlobList read(String folder) {
        Path file = fileIn(folder);
        try {
            if (Files.isRegularFile(file) && Files.notExists(file.resolveSibling(ScanOptions.IGNORE_FILE)))
                return GlobList.ofIgnoreFile(SavedText.decode(SavedText.read(Files.newInputStream(file), MAX_BYTES)));
        } catch (IOException | IllegalArgumentException e) {
            LoggerFactory.getLogger(Gitignores.class).info("cannot use {}: {}", file, e.toString());
        }
        return GlobList.of(List.of());
    }

    long listed() {
        return listed;
    }

    /** Copies each one that has made a difference to an ignore file beside it. */
    void adopt() throws IOException {
        for (Path file : used) Files.copy(file, file.resolveSibling(ScanOptions.IGNORE_FILE));
    }
}
