package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates folders that only their owner can read, where the file system knows owners. {@link DurableFiles} writes such files. */
public final class PrivateFiles {
    private PrivateFiles() {}

    public static void createFolder(Path folder) throws StoreException {
        if (Files.isDirectory(folder)) return;
        try {
            Files.createDirectories(folder, FileAccess.current().privateFolder(folder));
            FileAccess.current().keepPrivate(folder);
        } catch (IOException e) {
            throw StoreException.of(e, "make", folder);
        }
    }
}
