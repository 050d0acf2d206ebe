package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The files of one artifact that this machine holds. Thread-safe. */
@NullMarked
public interface FilesById {
    /** A whole file. Its reads fail once it has changed. */
    interface File extends ContentSource {
        /** Fills the buffer from any offset. */
        void read(ByteBuffer into, long offset) throws IOException;

        /**
         * The file's cut list.
         *
         * @throws FileInDoubtException while it is being computed
         */
        Path cutList() throws IOException;
    }

    Optional<File> find(ContentId file);

    /**
     * The file with the records of the history that this peer may have; empty if it may have none.
     *
     * @throws FileInDoubtException while it is being written
     */
    default Optional<Path> history() throws IOException {
        return Optional.empty();
    }

    /** A peer has got wrong bytes for one of the small files. */
    void doubted();
}
