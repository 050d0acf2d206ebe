package dev.fileswarm.agent.platform.files;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.fileswarm.agent.platform.libc.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * Reads and writes the ACL of a path on Linux. It also sets the nine access bits as {@code setfacl} does, which leaves a folder's inherited setgid bit alone. A
 * {@code chmod} must either clear that bit or name it, and systemd's {@code RestrictSUIDSGID} denies naming it.
 */
final class AccessAcl {
    private static final MethodHandle GET = Libc.link("lgetxattr", JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG);
    private static final MethodHandle SET =
            Libc.link("lsetxattr", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT);

    // From linux/posix_acl.h and linux/posix_acl_xattr.h.
    private static final int VERSION = 2;
    private static final short[] USER_GROUP_OTHER = {0x01, 0x04, 0x20};
    private static final int UNDEFINED_ID = -1;
    private static final int BYTES = 4 + 3 * 8;

    private static final long MAX_ATTRIBUTE_BYTES = 64 << 10;
    private static final String ATTRIBUTE = "system.posix_acl_access";

    private AccessAcl() {}

    /** Returns no bytes if the path has no ACL. */
    static byte[] read(Path path) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment acl = arena.allocate(MAX_ATTRIBUTE_BYTES);
            long length = (long) GET.invokeExact(
                    arena.allocateFrom(path.toString()), arena.allocateFrom(ATTRIBUTE), acl, acl.byteSize());
            return acl.asSlice(0, Math.max(0, length)).toArray(JAVA_BYTE);
        } catch (Throwable e) {
            throw new IllegalStateException("getxattr(2) could not be called", e);
        }
    }

    /** Returns false if the file system has no ACLs, or if the path has one with further entries, which must stay. */
    static boolean set(Path path, int mode) {
        ByteBuffer acl =
                ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(VERSION);
        for (int i = 0; i < USER_GROUP_OTHER.length; i++) {
            acl.putShort(USER_GROUP_OTHER[i])
                    .putShort((short) ((mode >> (6 - 3 * i)) & 7))
                    .putInt(UNDEFINED_ID);
        }
        return read(path).length <= BYTES && write(path, acl.array());
    }

    /** Takes what {@link #read} returns, so no bytes remove the ACL. Returns false if the change is refused. */
    static boolean write(Path path, byte[] acl) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment file = arena.allocateFrom(path.toString());
            MemorySegment name = arena.allocateFrom(ATTRIBUTE);
            return (int) SET.invokeExact(file, name, arena.allocateFrom(JAVA_BYTE, acl), (long) acl.length, 0) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("setxattr(2) could not be called", e);
        }
    }
}
