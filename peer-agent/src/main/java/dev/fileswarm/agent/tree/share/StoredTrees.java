package dev.fileswarm.agent.tree.share;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the records of the tree copies in a store. They are written atomically, so an agent may be running. */
public final class StoredTrees {
    private static final Logger log = LoggerFactory.getLogger(StoredTrees.class);

    private StoredTrees() {}

    /** Returns every copy whose record can be read. */
    public static List<TreeCopy> list(Path storeFolder) throws IOException {
        Path folder = storeFolder.resolve(TreeLibrary.FOLDER_NAME);
        if (!Files.isDirectory(folder)) return List.of();
        try (Stream<Path> children = Files.list(folder)) {
            return children.map(CopyFolder::new)
                    .filter(CopyFolder::hasRecord)
                    .flatMap(StoredTrees::load)
                    .toList();
        }
    }

    private static Stream<TreeCopy> load(CopyFolder folder) {
        try {
            return Stream.of(folder.load());
        } catch (IOException e) {
            log.debug("skipping {}: {}", folder.path(), e.toString());
            return Stream.empty();
        }
    }
}
