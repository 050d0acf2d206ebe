package dev.fileswarm.agent.swarm.library;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds files of one artifact by their ids, wherever their bytes lie. Thread-safe. */
@FunctionalInterface
public interface FileSource {
    /** A place that may know the hashes of its file's blocks, which spares reading the file for its manifest. */
    interface Hashed extends FileBytes {
        /** Returns the hashes of some whole blocks. They are not verified, and may be zeros. */
        byte[] blockHashes(long firstBlock, int count) throws IOException;
    }

    /** Returns a place that has the file now. A read from it fails, rather than return other bytes, once the file has changed. */
    Optional<FileBytes> find(ContentId file);

    /** The former files and records that only the machine with this key may have. */
    default Optional<Former> formerFor(PeerKey reader) {
        return Optional.empty();
    }

    /** What a member of a sync lends to a writer from its history. */
    interface Former extends FileSource {
        /** See {@code FilesById.history}. */
        Optional<Path> records() throws IOException;
    }

    /** Whether the bytes come from a store on the network. */
    default boolean isRemote() {
        return false;
    }
}
