package dev.fileswarm.agent.download.file;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** What the download of an offered file needs of history, which it must not know itself. */
@NullMarked
public interface FileHistory {
    /** Settles what an interrupted download has displaced at a target. */
    void recover(Path target, AgentListener listener) throws IOException, InterruptedException;

    /** Frees old files for a download, and fails if that needs the room of recent ones. */
    void makeRoom(FetchRequest request, long neededBytes) throws AgentException, StoreException;

    Replacement replacing(ContentId next, AgentListener listener);

    /** Moves a finished download over its target. Closing it gives the former file to history. */
    record Replacement(SteadyFile.Renaming renaming, Runnable settling) implements AutoCloseable {
        @Override
        public void close() {
            settling.run();
        }
    }
}
