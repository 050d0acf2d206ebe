package dev.fileswarm.agent.platform.files;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.OptionalInt;

/**
 * Reads and changes who may use a file.
 *
 * <p>A caller that needs only privacy uses the methods that say so, because a system with access control lists can give it too. The
 * others take a mode: the twelve bits of {@code chmod}, of which the lower nine are the permissions. A method follows symbolic links
 * unless it says otherwise.
 */
public interface FileAccess {
    static FileAccess of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxFileAccess.INSTANCE;
            case POSIX -> Platform.isMac() ? MacFileAccess.INSTANCE : PosixFileAccess.INSTANCE;
            case WINDOWS -> WindowsFileAccess.INSTANCE;
        };
    }

    static FileAccess current() {
        return of(Platform.current());
    }

    /** Spells the permissions of a mode as {@code ls} does, such as {@code rw-r--r--}. */
    static String format(int mode) {
        char[] text = "rwxrwxrwx".toCharArray();
        for (int i = 0; i < text.length; i++) {
            if ((mode & (0400 >> i)) == 0) text[i] = '-';
        }
        return new String(text);
    }

    /** The attributes that create a file for its owner alone. There are none if the path's file system has no owners. */
    FileAttribute<?>[] privateFile(Path path);

    /** Like {@link #privateFile}, for a folder. */
    FileAttribute<?>[] privateFolder(Path path);

    /** For a folder whose files are later moved out. It is private, unless the files would take that with them. */
    default FileAttribute<?>[] stagingFolder(Path path) {
        return privateFolder(path);
    }

    /**
     * Keeps a path private that was just created so, or linked into a private folder. Modes need nothing more. An access control list
     * must not inherit, and applies to a file whatever its folder allows.
     */
    default void keepPrivate(Path path) throws IOException {}

    /** Gives a file, or a folder with its contents, the access that its folder passes on, on a system where the folder does not guard it. */
    default void inheritFromFolder(Path file) throws IOException {}

    /** The command with which a user makes a file private. */
    default String commandToMakePrivate(Path file) {
        return "chmod 600 " + file;
    }

    /** Lets only the owner read and write a file or a socket. */
    void makePrivate(Path file) throws IOException;

    /** Whether an account other than the owner may read or write. False if the path's file system has no owners. */
    boolean isOpenToOthers(Path path) throws IOException;

    /** Whether the file is marked as read-only for its owner. Root can still write to it. */
    boolean isReadOnly(Path file) throws IOException;

    /** Lets the owner write to the file. Leaves a symbolic link alone. */
    void makeWritable(Path file) throws IOException;

    /** The attributes that create a file or a folder with these permissions, less the umask. */
    FileAttribute<?>[] initialPermissions(int permissions);

    int modeOf(Path path, LinkOption... options) throws IOException;

    /** The lower nine bits of the mode. Follows no link at the end of the path. */
    default int permissionsOf(Path path) throws IOException {
        return modeOf(path, LinkOption.NOFOLLOW_LINKS) & 0777;
    }

    /** Sets all twelve bits. Fails on another account's file, and may fail on a file system with fixed modes, such as FAT. */
    void setMode(Path path, int mode, LinkOption... options) throws IOException;

    /**
     * Sets the permissions, and keeps the other bits, such as a folder's inherited setgid bit. Does nothing if this account or the file
     * system cannot change them. Follows no link at the end of the path.
     */
    void setPermissions(Path path, int permissions) throws IOException;

    /**
     * The account and the group to which a file belongs.
     *
     * @param userId zero for root
     */
    record Owner(int userId, int groupId) {}

    Owner ownerOf(Path path, LinkOption... options) throws IOException;

    /** Gives a path the group of another, if allowed, and returns whether it has that group now. Follows no link at the end of a path. */
    boolean copyGroup(Path from, Path to) throws IOException;

    /**
     * Gives a file the access control list of the one that it will replace, or none if that has none. Returns false if that is refused.
     * Set the permissions afterwards, since a list may change them.
     */
    default boolean copyAccessList(Path from, Path to) throws IOException {
        return true;
    }

    /** Gives a path the owner of another, if allowed, which usually takes root. Follows no link at the end of a path. */
    void copyOwner(Path from, Path to) throws IOException;

    /** The owner, group, mode and ACL of a path, as text that is only good for comparing. Follows no link at the end of the path. */
    String describe(Path path) throws IOException;

    /** The permissions that this process's new files do not get. Empty if that cannot be found out. */
    OptionalInt umask();
}
