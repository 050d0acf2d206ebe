package dev.fileswarm.agent.download.byid;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.download.byid.WantedFile.Writer;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import org.jspecify.annotations.NullMarked;

/** A wanted file that is written to a path. */
@NullMarked
public record PlainFile(ContentId id, Path path, Runnable onArrival) implements WantedFile {
    private static final FileAttribute<?>[] PERMISSIONS = FileAccess.current().initialPermissions(0666);

    @Override
    public Writer open() throws IOException {
        SteadyFile file = SteadyFile.openOrCreate(path, PERMISSIONS);
        return new Writer() {
            @Override
            public void write(ByteBuffer bytes, long offset) throws IOException {
                file.write(bytes, offset);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public void arrived() {
        onArrival.run();
    }
}
