package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds out, before any data is downloaded, what the file system of a folder cannot store. Not thread-safe. */
@NullMarked
public final class Volume {
    /** Forbidden on FAT, exFAT and most SMB shares. Those mounted through FUSE do not reveal their type, so each is tried. */
    private static final String UNPORTABLE_CHARACTERS = "\\:*?\"<>|";

    private static final Set<String> FAT_TYPES = Set.of("vfat", "msdos", "msdosfs", "FAT", "FAT32");
    private static final long FAT_MAX_FILE_BYTES = (4L << 30) - 1;

    private final Path folder;
    private final Map<Character, Boolean> forbidden = new HashMap<>();
    private boolean hasCreatedLink;
    private @Nullable Boolean hasFixedModes;

    /** The folder must exist. Short-lived test files are created in it. */
    public Volume(Path folder) {
        this.folder = folder;
    }

    /** Fails if a name, or a relative path, has a character that the file system forbids. */
    public void requireName(String name) throws IOException {
        if (!Ability.POSIX_NAMES.isAvailable()) return; // such a character is stored as another
        for (int i = 0; i < UNPORTABLE_CHARACTERS.length(); i++) {
            char character = UNPORTABLE_CHARACTERS.charAt(i);
            if (name.indexOf(character) < 0 || !forbidden.computeIfAbsent(character, this::forbids)) continue;
            throw refusal(
                    StoreException.Kind.NAME_REFUSED,
                    name,
                    "does not allow '" + character + "' in names",
                    "choose another name (-o NAME) or volume (--into DIR)");
        }
    }

    /** Fails if the file system is of a type that cannot hold a file of this size. */
    public void requireFileSize(String name, long sizeBytes) throws IOException {
        if (sizeBytes > FAT_MAX_FILE_BYTES)
            requireFileSize(name, sizeBytes, Files.getFileStore(folder).type());
    }

    void requireFileSize(String name, long sizeBytes, String type) throws StoreException {
        if (sizeBytes <= FAT_MAX_FILE_BYTES || !FAT_TYPES.contains(type)) return;
        throw refusal(
                StoreException.Kind.DISK_FAILED,
                name,
                "is FAT32, which needs files to be smaller than 4 GiB, and this one has " + PlainFiles.size(sizeBytes),
                "choose another volume (--into DIR)");
    }

    /** Fails if the file system has no symbolic links, naming the link that needs them. */
    public void requireSymbolicLinks(String name) throws IOException {
        requireSymbolicLinks(name, "choose another volume (--into DIR), or leave the link out with --exclude");
    }

    /** The same with the caller's advice. */
    public void requireSymbolicLinks(String name, String advice) throws IOException {
        if (hasCreatedLink) return;
        try {
            Files.delete(Files.createSymbolicLink(PartNames.probeIn(folder, "link"), Path.of("target")));
            hasCreatedLink = true;
        } catch (FileSystemException | UnsupportedOperationException e) {
            if (!canCreate("plain")) return;
            throw refusal(StoreException.Kind.DISK_FAILED, name, "does not support symbolic links", advice);
        }
    }

    /** Whether the mount decides which files are executable, as on FAT and most SMB shares. False if the folder is not writable. */
    public boolean hasFixedModes() {
        if (hasFixedModes == null) hasFixedModes = ignoresChmod();
        return hasFixedModes;
    }

    /**
     * Whether the files have numbers of their own. A file system that cannot show one number under two names makes them up at each mount, as
     * FAT and many of FUSE do. Fails if the folder is not writable, or full.
     */
    public boolean hasFileNumbers() throws IOException {
        Path probe = Files.createFile(PartNames.probeIn(folder, "number"));
        Path link = PartNames.probeIn(folder, "name");
        try {
            return FileStatus.of(Files.createLink(link, probe)).isSameFile(FileStatus.of(probe));
        } catch (FileSystemException | UnsupportedOperationException e) {
            Files.createFile(link); // fails if the link has failed for lack of room
            return false;
        } finally {
            Files.deleteIfExists(link);
            Files.deleteIfExists(probe);
        }
    }

    /** Whether only this kernel changes the files, so that their ctimes follow its clock and inotify sees the changes. */
    public boolean isLocal() {
        return Disk.current().isLocal(folder);
    }

    private boolean ignoresChmod() {
        try {
            Path probe = Files.createFile(PartNames.probeIn(folder, "mode"));
            try {
                int before = FileAccess.current().permissionsOf(probe);
                FileAccess.current().setPermissions(probe, before ^ Permissions.OWNER_EXECUTE);
                return FileAccess.current().permissionsOf(probe) == before;
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** If no file can be created at all, the download itself reports why. */
    private boolean forbids(char character) {
        return !canCreate("name" + character) && canCreate("plain");
    }

    private boolean canCreate(String label) {
        try {
            Files.delete(Files.createFile(PartNames.probeIn(folder, label)));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private StoreException refusal(StoreException.Kind kind, String name, String limit, String advice) {
        return new StoreException(
                kind, folder, "cannot save \"" + name + "\": the file system of " + folder + " " + limit, advice);
    }
}
