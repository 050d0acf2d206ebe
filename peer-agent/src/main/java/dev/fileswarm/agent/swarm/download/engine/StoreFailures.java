package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.content.store.StoreException;

/** What a failure of the store means for a download. */
final class StoreFailures {
    private StoreFailures() {}

    static DownloadEnd.Failed toEnd(StoreException e) {
        FailureReason reason = switch (e.kind()) {
            case DISK_FULL -> FailureReason.DISK_FULL;
            case KEPT_FILE_DAMAGED -> FailureReason.KEPT_FILE_DAMAGED;
            case EXISTS -> FailureReason.EXISTS;
            case NO_PERMISSION, NAME_REFUSED, NOT_PLAIN_FILE -> FailureReason.NOT_PERMITTED;
            case LOCKED, DISK_FAILED, READ_ONLY -> FailureReason.DISK_FAILED;
        };
        return new DownloadEnd.Failed(reason, e.problem(), e.advice());
    }
}
