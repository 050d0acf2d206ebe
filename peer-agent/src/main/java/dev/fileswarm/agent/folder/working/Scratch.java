package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Temporary metadata beside the records. After a crash, it is a leftover. */
@NullMarked
record Scratch(TreeMetadata files) implements Closeable {
    static Scratch in(Path parent) throws IOException {
        return new Scratch(new TreeMetadata(Files.createTempDirectory(Files.createDirectories(parent), "")));
    }

    @Override
    public void close() throws IOException {
        Folders.deleteRecursively(files.folder());
    }
}
