package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.content.tree.scan.WorkFiles;
import java.nio.file.Path;

/** The sync's questions to {@link WorkFiles}. */
final class Companions {
    static final String PENDING_LOG = WorkFiles.PENDING_LOG;

    private Companions() {}

    static boolean holdsPath(Path file) {
        return WorkFiles.holdsPath(file);
    }

    static boolean isPending(Path file) {
        return WorkFiles.hasPendingLog(file) || WorkFiles.isLog(file);
    }
}
