package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/** Creates and writes the files of a staged tree. Each call opens and closes its file, so no descriptors accumulate. */
final class StagedFiles {
    /** The umask applies to both, as it does for a file that a compiler or an editor writes. */
    private static final FileAttribute<?> PLAIN = Permissions.attribute(0666);

    private static final FileAttribute<?> EXECUTABLE = Permissions.attribute(0777);

    private StagedFiles() {}

    /** Writes to a file. One that was created before is not created again, so that its deletion is an error and no hole. */
    static void write(Path path, TreeEntry.File file, boolean wasCreated, ByteBuffer data, long offset)
            throws IOException {
        try (SteadyFile opened = wasCreated ? SteadyFile.openForWriting(path) : openOrCreate(path, file)) {
            opened.write(data, offset);
        }
    }

    /** Creates the file if it is missing, and gives it its final size. Added bytes are a hole. */
    static void resize(Path path, TreeEntry.File file) throws IOException {
        try (SteadyFile opened = openOrCreate(path, file)) {
            opened.resize(file.sizeBytes());
        }
    }

    private static SteadyFile openOrCreate(Path path, TreeEntry.File file) throws IOException {
        return SteadyFile.openOrCreate(path, file.isExecutable() ? EXECUTABLE : PLAIN);
    }
}
