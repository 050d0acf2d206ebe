package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.platform.files.FileInspector;
import java.io.IOException;
import java.nio.file.Path;

/**
 * One measurement of a disk. It is taken outside the store's lock, since a network folder may not answer.
 *
 * @param id see {@link FileInspector#diskOf}
 * @param spareBytes see {@link DiskRoom#spareBytes}
 */
record HistoryDisk(long id, long totalBytes, long spareBytes, long headroomBytes) {
    static HistoryDisk of(Path folder, DiskRoom room) throws IOException {
        return new HistoryDisk(
                FileInspector.current().diskOf(folder),
                DiskRoom.totalBytes(folder),
                room.spareBytes(folder),
                DiskRoom.headroomBytes(folder));
    }

    /** The disk as it will be after a write. */
    HistoryDisk less(long bytes) {
        return new HistoryDisk(id, totalBytes, spareBytes - bytes, headroomBytes);
    }

    /** Whether history may have to give way to other writers. */
    boolean isTight() {
        return spareBytes < headroomBytes;
    }

    /** The most that history may take. Like a cache, it leaves the reserved space and the headroom free. */
    long roomBytes(long storedBytes) {
        return Math.max(0, DiskRoom.lessHeadroom(storedBytes + spareBytes, headroomBytes));
    }
}
