package dev.fileswarm.agent.platform.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Uses only the JDK. It does not run {@code sync}, which on macOS returns before the data is written, and reports no errors. */
class PosixSyncer implements Syncer {
    static final Syncer INSTANCE = new PosixSyncer();

    @Override
    public Batch newBatch() {
        return new PosixBatch(this, PosixSyncer::typeOf);
    }

    private static String typeOf(Path folder) {
        try {
            return Files.getFileStore(folder).type();
        } catch (IOException e) {
            return "unknown";
        }
    }

    @Override
    public boolean syncFileSystem(Path folder) {
        return false;
    }

    @Override
    public boolean isFileSystemSyncProof(Path folder) {
        return false;
    }

    @Override
    public void startWriteback(Path file, long offset, long lengthBytes) {}

    @Override
    public void awaitWriteback(Path file, long offset, long lengthBytes) {}
}
