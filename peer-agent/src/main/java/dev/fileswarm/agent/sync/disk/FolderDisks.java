package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The disks on which a synced folder lies: where they are mounted, and what they keep. Each is probed once. Thread-safe. */
@NullMarked
final class FolderDisks {
    /** These types are taken to keep nothing if they cannot be probed. Their top folders have the same number on every disk. */
    private static final Set<String> SIMPLE_TYPES =
            Set.of("vfat", "msdos", "exfat", "fuseblk", "ntfs", "ntfs3", "iso9660", "udf");

    /** These types may keep nothing either. */
    private static final Set<String> SHARE_TYPES = Set.of("cifs", "smb3", "smbfs");

    /**
     * What a disk keeps.
     *
     * @param modes whether a file has an executable bit of its own
     * @param fileNumbers whether a file keeps its number and its ctime when the disk is mounted again
     */
    record Kept(boolean modes, boolean fileNumbers) {}

    private final Path root;
    private final Map<Long, Kept> byDevice = new ConcurrentHashMap<>();
    private volatile Set<String> points = Set.of();

    FolderDisks(Path root) {
        this.root = root;
    }

    /** Other systems than Linux touch every mount to list them, so one dead share would block the sync. */
    Set<String> readMountPoints() {
        if (!Ability.MOUNT_TABLE.isAvailable()) return points;
        Set<String> found = MountTable.current().below(root).stream()
                .map(point -> PathNames.current().treePath(root, Path.of(point)))
                .collect(Collectors.toSet());
        if (!found.equals(points)) byDevice.clear(); // another disk may have got a device's number
        points = found;
        return found;
    }

    /** Returns the paths of the recorded mount points that lie inside the folder. An old record also lists Btrfs subvolumes. */
    List<String> pointsAmong(Collection<String> recorded) {
        return recorded.stream()
                .map(Path::of)
                .filter(point -> point.startsWith(root) && !point.equals(root))
                .filter(point -> MountTable.current().has(point) || !MountTable.isMounted(point))
                .map(point -> PathNames.current().treePath(root, point))
                .toList();
    }

    /** A device's number changes when a disk is plugged in again, so a disk is known by its top folder, or else by its type and size. */
    @Nullable
    String diskAt(String path, boolean isFolder) {
        boolean isPoint = Ability.MOUNT_TABLE.isAvailable()
                ? points.contains(path)
                : isFolder && MountTable.current().has(locate(path));
        if (!isPoint) return null;
        Path top = isFolder ? locate(path).resolve(".") : locate(path); // wakes an automounter
        try {
            long inode = FileIdentity.of(top).inode();

            return SIMPLE_TYPES.contains(typeOf(top))
                    ? "size " + DiskRoom.totalBytes(top)
                    : "folder " + inode + " " + FileInspector.current().birthTime(top);
        } catch (IOException e) {
            return "unreadable";
        }
    }

    /** Returns what the disk of an existing path keeps. */
    Kept keptAt(String path, FileStatus status) {
        return byDevice.computeIfAbsent(status.device(), _ -> probe(locate(path), status));
    }

    boolean keepsFileNumbers(String path) {
        try {
            return keptAt(path, FileStatus.of(locate(path), LinkOption.NOFOLLOW_LINKS))
                    .fileNumbers();
        } catch (IOException gone) {
            return false;
        }
    }

    /** Whether a path has another file than it had with this identity. A new file often gets the number of a deleted one. */
    boolean isNew(String path, FileIdentity former) {
        try {
            FileStatus status = FileStatus.of(locate(path), LinkOption.NOFOLLOW_LINKS);
            return status.identity().inode() != former.inode()
                    || FileInspector.current().birthTime(locate(path)) > former.changedNanos();
        } catch (IOException e) {
            return e instanceof NoSuchFileException;
        }
    }

    private static Kept probe(Path location, FileStatus status) {
        Volume volume = new Volume(status.kind() == FileStatus.Kind.FOLDER ? location : location.resolveSibling(""));
        try {
            boolean hasNumbers = volume.hasFileNumbers();
            return new Kept(Ability.FILE_MODES.isAvailable() && !volume.hasFixedModes(), hasNumbers);
        } catch (IOException readOnlyOrFull) {
            String type = typeOf(location);
            boolean keeps = !SIMPLE_TYPES.contains(type) && !SHARE_TYPES.contains(type);
            return new Kept(Ability.FILE_MODES.isAvailable() && keeps, keeps);
        }
    }

    private static String typeOf(Path location) {
        try {
            return Files.getFileStore(location).type();
        } catch (IOException unlisted) {
            return "";
        }
    }

    private Path locate(String path) {
        return DiskFolder.locate(root, path);
    }
}
