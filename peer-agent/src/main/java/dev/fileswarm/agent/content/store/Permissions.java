package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import org.jspecify.annotations.NullMarked;

/** Reads, sets and carries over Unix permissions. Symbolic links are never followed. */
@NullMarked
public final class Permissions {
    private static final FileAccess FILES = FileAccess.current();

    private static final int OWNER_READ_WRITE = 0600;
    public static final int OWNER_EXECUTE = 0100;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;
    private static final int READ = 0444;
    private static final int EXECUTE = 0111;

    private Permissions() {}

    /** Makes partial data as private as the file that it will replace. Returns false if there is no such file. */
    public static boolean matchReplaced(Path partial, Path target) throws IOException {
        if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) return false;
        FILES.setPermissions(partial, FILES.permissionsOf(target) | OWNER_READ_WRITE);
        FILES.keepPrivate(partial);
        return true;
    }

    /** Like {@link Placement#replacing}, but keeps the permissions of a replaced file, and its owner and group if allowed. */
    public static void replaceKeeping(Path from, Path to) throws IOException {
        if (!Files.isRegularFile(to, LinkOption.NOFOLLOW_LINKS)) {
            Placement.replacing(from, to);
            return;
        }
        int mode = inheritGroup(from, to, FILES.permissionsOf(to));
        FILES.setPermissions(from, mode | OWNER_READ_WRITE); // a download whose rename fails has to reopen its data
        FILES.copyOwner(to, from);
        Placement.replacing(from, to);
        FILES.setPermissions(to, mode);
    }

    /** Gives the same to a file of a tree before it replaces another. Its id says whether it is executable. It gets no permission beyond the limit. */
    public static void inherit(Path heir, Path replaced, boolean isExecutable, int limit) throws IOException {
        if (!Files.isRegularFile(replaced, LinkOption.NOFOLLOW_LINKS)) return;
        int mode = FILES.permissionsOf(replaced);
        if (isExecutable != ((mode & OWNER_EXECUTE) != 0))
            mode = isExecutable ? mode | OWNER_EXECUTE | ((mode & READ) >> 2) : mode & ~EXECUTE;
        FILES.setPermissions(heir, inheritGroup(heir, replaced, mode & limit));
        FILES.copyOwner(replaced, heir);
    }

    /** Passes on the group and the access control list. Returns the mode that suits what the heir then has. */
    private static int inheritGroup(Path heir, Path replaced, int mode) throws IOException {
        boolean hasGroup = FILES.copyGroup(replaced, heir);
        // With a list, the group's bits are a limit for all its entries, and may exceed what the group itself had.
        boolean hasList = FILES.copyAccessList(replaced, heir);
        return hasGroup && hasList ? mode : forAnotherGroup(mode);
    }

    /** Takes away the permissions beyond a limit. */
    public static void restrict(Path path, int limit) throws IOException {
        FILES.setPermissions(path, FILES.permissionsOf(path) & limit);
    }

    static int modeOf(Path path) throws IOException {
        return FILES.permissionsOf(path);
    }

    /** Limits the group to the rights of others, because one group's rights must not pass to another group. */
    public static int forAnotherGroup(int mode) {
        return mode & (~GROUP | ((mode & OTHERS) << 3));
    }

    /** The attributes that create a file or a folder with this mode, less the umask. */
    public static FileAttribute<?>[] attribute(int mode) {
        return FILES.initialPermissions(mode);
    }
}
