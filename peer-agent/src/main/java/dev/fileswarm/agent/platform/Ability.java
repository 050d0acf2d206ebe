package dev.fileswarm.agent.platform;

import java.util.Set;

/** Something that only some platforms can do. Features ask for an ability, and never for a system's name. */
public enum Ability {
    /** Stores a file's permission bits, which include the executable bit. */
    FILE_MODES,
    /** Creates symbolic links without special rights. */
    SYMBOLIC_LINKS,
    /** Stores any name as it is, and joins names with a slash. */
    POSIX_NAMES,
    /** Replaces and deletes a file that is open or mapped, and renames its folder. */
    REPLACING_OPEN_FILES,
    /** Syncs files and folders through the JDK's channels. */
    CHANNEL_SYNCS,
    /** Has {@code sh}, the standard utilities and signals. */
    POSIX_PROGRAMS,
    /** Keeps a subscribed folder, which takes links, shared locks on folders, and a shell for hooks. */
    SUBSCRIPTIONS,
    /** Reads the state, session, signal handlers and sockets of other processes. */
    PROCESS_DETAILS,

    /** Finds the files that other processes have mapped for writing. */
    MAPPED_FILES,

    /** Lists all mount points, including bind mounts. */
    MOUNT_TABLE,

    /** Finds the holes of a sparse file, and clones files. */
    EXTENTS,

    /** Controls the page cache, and syncs a whole file system in one call. */
    WRITEBACK_CONTROL,

    /** Reads and writes the access control lists that Linux and macOS keep beside a mode. */
    ACCESS_LISTS,

    /** Learns of every change in a folder from the kernel. */
    INOTIFY,

    /** Reads a socket's round-trip time from the kernel. */
    SOCKET_STATISTICS,

    /** Runs a command inside the agent, which must first compare the two processes. */
    WARM_COMMANDS,

    /** Installs services with systemd. */
    SYSTEMD;

    static final Set<Ability> OF_POSIX = Set.of(
            FILE_MODES,
            SYMBOLIC_LINKS,
            POSIX_NAMES,
            REPLACING_OPEN_FILES,
            CHANNEL_SYNCS,
            POSIX_PROGRAMS,
            SUBSCRIPTIONS);

    public boolean isAvailable() {
        return Platform.current().has(this);
    }
}
