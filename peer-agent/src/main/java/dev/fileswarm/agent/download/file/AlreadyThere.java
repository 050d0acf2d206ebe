package dev.fileswarm.agent.download.file;

import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.FileChangingException;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.disk.SeekableFile;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file that is in the way of a download may be what was to be fetched: an earlier run was killed when it was done but for
 * saying so, or another process was faster.
 */
final class AlreadyThere {
    private AlreadyThere() {}

    /** Whether it may be the one, as far as can be told without reading it. */
    static boolean isPlausible(FetchRequest request) {
        Path target = request.target();
        try {
            return Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(target) == request.contentId().sizeBytes();
        } catch (IOException e) {
            return false; // whoever can not look at it is told that it is in the way
        }
    }

    /** The report of the file that lies there; empty where it is another one. Reads all of it. */
    static Optional<FetchReport> report(FetchRequest request, AgentListener listener)
            throws IOException, InterruptedException, StoreException {
        if (!isPlausible(request) || !isWanted(request, listener)) return Optional.empty();
        request.left().forgetMap();
        listener.on(new AgentEvent.Note(request.target() + " is already up to date"));
        return Optional.of(FetchReport.alreadyThere(
                request, request.contentId().layout().chunkCount(), lastByte(request.target())));
    }

    private static boolean isWanted(FetchRequest request, AgentListener listener)
            throws IOException, InterruptedException {
        ContentId wanted = request.contentId();
        HashProgress progress = (done, total) ->
                listener.on(new AgentEvent.Hashing(request.fileName(), done, total, StepProgress.CHECKING));
        try {
            return ContentHasher.hash(request.target(), _ -> wanted.layout(), progress)
                    .content()
                    .equals(wanted);
        } catch (FileChangingException e) {
            return false;
        }
    }

    private static Integer lastByte(Path target) throws IOException {
        try (SeekableFile file = Disk.current().open(target, /* isWritable= */ false)) {
            if (file.length() == 0) return null;
            file.seek(file.length() - 1);
            byte[] last = new byte[1];
            return file.read(last, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(last[0]);
        }
    }
}
