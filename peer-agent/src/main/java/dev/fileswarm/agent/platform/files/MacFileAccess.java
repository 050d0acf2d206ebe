package dev.fileswarm.agent.platform.files;

import dev.fileswarm.agent.platform.libc.LibSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Also copies the access control lists of macOS, which {@code acl(3)} describes. */
final class MacFileAccess extends PosixFileAccess {
    static final FileAccess INSTANCE = new MacFileAccess(new LibSystem.Linked());

    // From sys/acl.h and sys/unistd.h.
    private static final int ACL_TYPE_EXTENDED = 0x100;
    private static final int DELETE_OK = 1 << 12;

    private final LibSystem system;

    MacFileAccess(LibSystem system) {
        this.system = system;
    }

    /** Fails if the list forbids replacing its file. A copy of that list would make the new file undeletable too. */
    @Override
    public boolean copyAccessList(Path from, Path to) throws IOException {
        long list = listOf(from);
        if (list == 0) {
            long inherited = listOf(to);
            if (inherited == 0) return true;
            system.call("acl_free", inherited);
            list = system.call("acl_init", 0);
            if (list == 0) return false;
        }
        try {
            if ((int) system.call("access", from, DELETE_OK) != 0 && Files.exists(from))
                throw new AccessDeniedException(from.toString());
            return (int) system.call("acl_set_link_np", to, ACL_TYPE_EXTENDED, list) == 0;
        } finally {
            system.call("acl_free", list);
        }
    }

    /** Returns a pointer that must be freed, or zero if the path has no list. */
    private long listOf(Path path) {
        return system.call("acl_get_link_np", path, ACL_TYPE_EXTENDED);
    }
}
