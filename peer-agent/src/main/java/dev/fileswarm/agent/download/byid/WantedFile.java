package dev.fileswarm.agent.download.byid;

import dev.fileswarm.protocol.content.ContentId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file that is to be fetched, and where its bytes go. One thread at a time works on it. */
public interface WantedFile {
    /** Takes the bytes of a file in order. */
    interface Writer extends Closeable {
        void write(ByteBuffer bytes, long offset) throws IOException;

        @Override
        default void close() throws IOException {}
    }

    ContentId id();

    /** Begins a small file, perhaps not for the first time. Its bytes are not verified before {@link #arrived}. */
    Writer open() throws IOException;

    /** The whole file has been written and closed, and has its id. */
    void arrived() throws IOException;
}
