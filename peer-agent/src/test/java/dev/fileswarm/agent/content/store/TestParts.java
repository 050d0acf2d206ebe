package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;

/** Opens unfinished files without a listener and without a further umask. */
public final class TestParts {
    private TestParts() {}

    public static PartFile open(Path folder, String fileName, ContentId content) throws StoreException {
        return PartFile.open(folder, fileName, content, HashProgress.NONE, Umask.NONE);
    }
}
