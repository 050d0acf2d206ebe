package dev.fileswarm.agent.platform.disk;

import java.io.IOException;
import java.nio.file.Path;

/** Syncs each entry as it is added, for systems that have no cheaper way to sync many. */
record ImmediateBatch(Syncer syncer) implements Syncer.Batch {
    @Override
    public void addFile(Path file) throws IOException {
        syncer.syncFile(file);
    }

    @Override
    public void addFolder(Path folder) {
        syncer.syncFolder(folder);
    }

    @Override
    public void finish() {}
}
