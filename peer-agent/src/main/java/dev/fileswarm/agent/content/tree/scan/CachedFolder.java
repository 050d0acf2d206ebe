package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TimestampGuard;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entries of one folder in a {@link FolderCache}, in index order, and packed into arrays. Not thread-safe. */
final class CachedFolder {
    /** The mode, and the four parts of the identity. */
    private static final int FIELDS = 5;

    private static final int UNKNOWN_MODE = 0;

    private final FileStatus status;
    private final boolean wasSettled;
    private final String names;
    private final int[] nameOffsets;
    private final long[] statuses;
    private final Map<String, Path> linkTargets = new HashMap<>();
    private boolean hasIgnoreFile;

    /** Whether an event has named an entry since the last walk. */
    private boolean hasEvents;

    /** Keeps the statuses of the former listing, unless the folder has changed without any event. */
    CachedFolder(FileStatus status, Instant listedAt, SortedNames sorted, @Nullable CachedFolder former)
            throws IOException {
        TimestampGuard timestamps = new TimestampGuard();
        timestamps.note(status.identity());
        this.status = status;
        this.wasSettled = timestamps.isSettledAt(listedAt);
        this.nameOffsets = new int[sorted.size() + 1];
        this.statuses = new long[sorted.size() * FIELDS];
        StringBuilder text = new StringBuilder();
        for (int number = 0; number < sorted.size(); number++) {
            String name = Objects.requireNonNull(sorted.next());
            nameOffsets[number + 1] = text.append(name).length();
            hasIgnoreFile |=
                    name.equalsIgnoreCase(ScanOptions.IGNORE_FILE) || name.equalsIgnoreCase(ScanOptions.GITIGNORE);
        }
        this.names = text.toString();
        if (former != null && former.hasEvents && former.status.isSameFile(status)) copyStatuses(former);
    }

    private void copyStatuses(CachedFolder former) {
        int from = 0;
        for (int to = 0; to < size() && from < former.size(); ) {
            int order = TreePaths.compare(former.name(from), name(to));
            if (order == 0) {
                System.arraycopy(former.statuses, from * FIELDS, statuses, to * FIELDS, FIELDS);
                Path target = former.linkTargets.get(name(to));
                if (target != null) linkTargets.put(name(to), target);
            }
            if (order <= 0) from++;
            if (order >= 0) to++;
        }
    }

    static boolean hasOtherNames(FileStatus entry) {
        return entry.kind() != FileStatus.Kind.FOLDER && entry.links() > 1;
    }

    boolean hasNamesOf(FileStatus current) {
        return wasSettled && status.equals(current);
    }

    boolean hasIgnoreFile() {
        return hasIgnoreFile;
    }

    int size() {
        return nameOffsets.length - 1;
    }

    String name(int number) {
        return names.substring(nameOffsets[number], nameOffsets[number + 1]);
    }

    void forget(String name) {
        hasEvents = true;
        for (int low = 0, high = size() - 1; low <= high; ) {
            int middle = (low + high) >>> 1;
            int order = TreePaths.compare(name(middle), name);
            if (order == 0) statuses[middle * FIELDS] = UNKNOWN_MODE;
            if (order <= 0) low = middle + 1;
            if (order >= 0) high = middle - 1;
        }
    }

    /** Folders, mounted files and files with several names are examined every time. */
    FileStatus status(int number, Path location) throws IOException {
        hasEvents = false;
        int at = number * FIELDS;
        if (statuses[at] != UNKNOWN_MODE) {
            FileIdentity identity =
                    new FileIdentity(statuses[at + 1], statuses[at + 2], statuses[at + 3], statuses[at + 4]);
            return FileStatus.of((int) statuses[at], status.device(), /* links= */ 1, identity);
        }
        FileStatus found = FileStatus.of(location, LinkOption.NOFOLLOW_LINKS);
        if (found.kind() == FileStatus.Kind.LINK) linkTargets.remove(name(number));
        if (found.kind() == FileStatus.Kind.FOLDER || found.device() != status.device() || hasOtherNames(found))
            return found;
        statuses[at] = found.mode();
        statuses[at + 1] = found.identity().sizeBytes();
        statuses[at + 2] = found.identity().modifiedNanos();
        statuses[at + 3] = found.identity().changedNanos();
        statuses[at + 4] = found.identity().inode();
        return found;
    }

    Path targetOf(Path link) throws IOException {
        String name = PathNames.current().treePath(link.getFileName());
        Path target = linkTargets.get(name);
        if (target == null) {
            target = Files.readSymbolicLink(link);
            linkTargets.put(name, target);
        }
        return target;
    }
}
