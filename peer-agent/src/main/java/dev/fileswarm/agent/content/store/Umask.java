package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The permission bits that a command's new files must not have. An agent has a umask of its own, so a command sends this
 * with its request. The owner always keeps access, since a download has to reopen its files.
 */
@NullMarked
public record Umask(int bits) {
    /** Leaves permissions to the umask of this process. */
    public static final Umask NONE = new Umask(0);

    private static final int GROUP_AND_OTHERS = 0077;
    private static final int READ = 0444;
    private static final int PLAIN = 0666;
    private static final int ALL = 0777;

    public Umask {
        bits &= GROUP_AND_OTHERS;
    }

    /**
     * Measures the mask that applies when this process creates a file in the folder. That is its umask, unless the folder
     * has a default ACL. Returns empty if no file can be created there.
     */
    public static Optional<Umask> effectiveIn(Path folder) {
        try {
            Path probe = Files.createFile(
                    PartNames.probeIn(folder, "umask"), FileAccess.current().initialPermissions(ALL));
            try {
                return Optional.of(new Umask(~FileAccess.current().permissionsOf(probe)));
            } finally {
                Files.delete(probe);
            }
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /** The umask of this process. Empty where the system does not show it. */
    public static Optional<Umask> ofProcess() {
        return FileAccess.current().umask().stream().mapToObj(Umask::new).findAny();
    }

    /** Creates a folder and its missing parents. Without a mask, they get this process's umask. */
    public static void createFolders(Path folder, @Nullable Umask mask) throws IOException {
        if (Files.isDirectory(folder)) return;
        Path parent = folder.getParent();
        if (mask != null && parent != null) createFolders(parent, mask);
        Files.createDirectories(folder);
        if (mask != null) mask.applyToFolder(folder);
    }

    /** Whether this mask hides files from accounts that the other lets read them. */
    public boolean hidesMoreThan(Umask other) {
        return (bits & ~other.bits & READ) != 0;
    }

    /** Gives a file the permissions that it would have if the command had created it. */
    public void applyToFile(Path file, boolean isExecutable) throws IOException {
        FileAccess.current().setPermissions(file, fileMode(isExecutable));
    }

    /** Whether a file of this mode has those permissions already. */
    public boolean isAppliedTo(int mode, boolean isExecutable) {
        return (mode & ALL) == fileMode(isExecutable);
    }

    private int fileMode(boolean isExecutable) {
        return (isExecutable ? ALL : PLAIN) & ~bits;
    }

    /** Gives a folder the permissions that it would have if the command had created it. */
    public void applyToFolder(Path folder) throws IOException {
        FileAccess.current().setPermissions(folder, ALL & ~bits);
    }

    FileAttribute<?>[] forNewFile() {
        return FileAccess.current().initialPermissions(PLAIN & ~bits);
    }
}
