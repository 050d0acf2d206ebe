package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.download.file.FileHistory;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.HistoryRoom;
import dev.fileswarm.agent.history.OverwrittenFile;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Connects the downloads of offered files to history. */
@NullMarked
record OfferedFileHistory(HistoryRecorder recorder) implements FileHistory {
    @Override
    public void recover(Path target, AgentListener listener) throws IOException, InterruptedException {
        recorder.recover(target, listener);
    }

    @Override
    public void makeRoom(FetchRequest request, long neededBytes) throws AgentException, StoreException {
        new HistoryRoom(recorder.store()).make(request, neededBytes, null);
    }

    @Override
    public FileHistory.Replacement replacing(ContentId next, AgentListener listener) {
        OverwrittenFile former = new OverwrittenFile(recorder, next, listener);
        return new FileHistory.Replacement(former::replace, former::close);
    }
}
