package dev.fileswarm.agent.mount;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.FuseConfig;
import org.cryptomator.jfuse.api.FuseConnInfo;
import org.cryptomator.jfuse.api.FuseOperations;
import org.cryptomator.jfuse.api.Stat;
import org.cryptomator.jfuse.api.Statvfs;
import org.cryptomator.jfuse.api.TimeSpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the kernel's calls, on libfuse's threads. An exception would end the process, so each becomes an I/O error.
 *
 * @param follows whether the mount moves on to later versions. Its kernel then caches no attributes, and lets changes through to be refused here
 */
record FuseFiles(MountedFiles files, Errno errno, boolean follows) implements FuseOperations {
    private static final Logger log = LoggerFactory.getLogger(FuseFiles.class);
    private static final int BLOCK_BYTES = 512;
    private static final int MAY_EXECUTE = 1;
    private static final int MAY_WRITE = 2;

    /** Where Linux's {@code struct stat} has {@code st_blocks}, on x86-64 and on arm64. */
    private static final long BLOCKS_OFFSET = 64;

    private static final ClassValue<Method> SEGMENT_OF_STAT = new ClassValue<>() {
        @Override
        protected Method computeValue(Class<?> type) {
            Method segment = type.getRecordComponents()[0].getAccessor();
            segment.setAccessible(true);
            return segment;
        }
    };

    private interface Call {
        int answer() throws AgentException, IOException, InterruptedException;
    }

    private int answer(Call call) {
        try {
            return call.answer();
        } catch (AgentException | IOException | InterruptedException e) {
            log.debug("a call to a mount has failed: {}", e.toString());
        } catch (RuntimeException | Error e) {
            log.error("a call to a mount has failed", e);
        }
        return -errno.eio();
    }

    private static String inside(String path) {
        return path.substring(1);
    }

    @Override
    public Set<Operation> supportedOperations() {
        Set<Operation> reading = EnumSet.of(
                Operation.INIT,
                Operation.ACCESS,
                Operation.GET_ATTR,
                Operation.READLINK,
                Operation.STATFS,
                Operation.OPEN,
                Operation.READ,
                Operation.RELEASE,
                Operation.OPEN_DIR,
                Operation.READ_DIR,
                Operation.RELEASE_DIR);
        if (follows)
            reading.addAll(List.of(
                    Operation.RENAME,
                    Operation.CHMOD,
                    Operation.CHOWN,
                    Operation.CREATE,
                    Operation.MKDIR,
                    Operation.RMDIR,
                    Operation.SYMLINK,
                    Operation.TRUNCATE,
                    Operation.UNLINK,
                    Operation.UTIMENS));
        return reading;
    }

    /** A listing brings the attributes along if the kernel may keep them. */
    @Override
    public void init(FuseConnInfo connection, @Nullable FuseConfig config) {
        int unwanted = FuseConnInfo.FUSE_CAP_READDIRPLUS_AUTO | (follows ? FuseConnInfo.FUSE_CAP_READDIRPLUS : 0);
        connection.setWant(connection.want() & ~unwanted);
    }

    @Override
    public int getattr(String path, Stat stat, @Nullable FileInfo info) {
        // jfuse asks for this name until the mount answers, and must not wait for a version.
        if (path.equals("/jfuse_mount_probe") && files.shown().isEmpty()) return -errno.eio();
        return answer(() -> {
            Optional<MountedFiles.Node> node = files.find(inside(path));
            node.ifPresent(found -> describe(found, stat));
            return node.isPresent() ? 0 : -errno.enoent();
        });
    }

    private static void describe(MountedFiles.Node node, Stat stat) {
        stat.setNLink((short) 1);
        Stream.of(stat.mTime(), stat.cTime(), stat.aTime()).forEach(time -> time.set(node.time()));
        switch (node.entry()) {
            case TreeEntry.Folder _ -> stat.setMode(Stat.S_IFDIR | 0755);
            case TreeEntry.Link link -> {
                stat.setMode(Stat.S_IFLNK | 0777);
                stat.setSize(link.target().getBytes(StandardCharsets.UTF_8).length);
            }
            case TreeEntry.File file -> {
                // Programs give these modes to their copies, which should be writable.
                stat.setMode(Stat.S_IFREG | (file.isExecutable() ? 0755 : 0644));
                stat.setSize(file.sizeBytes());
                setBlocks(stat, Math.ceilDiv(file.sizeBytes(), BLOCK_BYTES));
            }
        }
    }

    /** jfuse cannot set this field. Without it {@code du} counts nothing, and {@code tar --sparse} stores a file as zeros. */
    private static void setBlocks(Stat stat, long blocks) {
        try {
            MemorySegment struct =
                    (MemorySegment) SEGMENT_OF_STAT.get(stat.getClass()).invoke(stat);
            struct.set(ValueLayout.JAVA_LONG, BLOCKS_OFFSET, blocks);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this release of jfuse describes files in another way", e);
        }
    }

    @Override
    public int access(String path, int mask) {
        return answer(() -> {
            TreeEntry entry =
                    files.find(inside(path)).map(MountedFiles.Node::entry).orElse(null);
            if (entry == null) return -errno.enoent();
            if ((mask & MAY_WRITE) != 0) return -errno.erofs();
            boolean isPlain = entry instanceof TreeEntry.File file && !file.isExecutable();
            return isPlain && (mask & MAY_EXECUTE) != 0 ? -errno.eacces() : 0;
        });
    }

    @Override
    public int readlink(String path, ByteBuffer into, long length) {
        return answer(() -> {
            if (!(files.find(inside(path)).map(MountedFiles.Node::entry).orElse(null) instanceof TreeEntry.Link link))
                return -errno.enoent();
            into.put(link.target().getBytes(StandardCharsets.UTF_8)).put((byte) 0);
            return 0;
        });
    }

    @Override
    public int statfs(String path, Statvfs disk) {
        disk.setBsize(ChunkLayout.BLOCK_BYTES);
        disk.setFrsize(BLOCK_BYTES);
        disk.setBlocks(Math.ceilDiv(files.shown().map(MountedVersion::sizeBytes).orElse(0L), BLOCK_BYTES));
        disk.setNameMax(255);
        return 0;
    }

    @Override
    public int open(String path, FileInfo info) {
        Set<StandardOpenOption> options = info.getOpenFlags();
        if (options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.TRUNCATE_EXISTING))
            return -errno.erofs();
        return answer(() -> keep(files.open(inside(path)), info));
    }

    private int keep(OptionalLong handle, FileInfo info) {
        handle.ifPresent(info::setFh);
        return handle.isPresent() ? 0 : -errno.enoent();
    }

    @Override
    public int read(String path, ByteBuffer into, long count, long offset, FileInfo info) {
        return answer(() -> files.read(info.getFh(), into.limit((int) count), offset));
    }

    @Override
    public int release(String path, FileInfo info) {
        return answer(() -> {
            files.release(info.getFh());
            return 0;
        });
    }

    @Override
    public int opendir(String path, FileInfo info) {
        return answer(() -> keep(files.openFolder(inside(path)), info));
    }

    @Override
    public int readdir(String path, DirFiller filler, long offset, FileInfo info, int flags) {
        return answer(() -> {
            files.listing(info.getFh())
                    .fill(
                            offset,
                            (name, node, next) ->
                                    filler.fill(name, stat -> describe(node, stat), next, DirFiller.FUSE_FILL_DIR_PLUS)
                                            == 0);
            return 0;
        });
    }

    @Override
    public int releasedir(@Nullable String path, FileInfo info) {
        return answer(() -> {
            files.releaseFolder(info.getFh());
            return 0;
        });
    }

    @Override
    public int rename(String from, String to, int flags) {
        return files.move(inside(from), inside(to)) ? 0 : -errno.erofs();
    }

    @Override
    public int chmod(String path, int mode, @Nullable FileInfo info) {
        return -errno.erofs();
    }

    @Override
    public int chown(String path, int user, int group, @Nullable FileInfo info) {
        return -errno.erofs();
    }

    @Override
    public int create(String path, int mode, FileInfo info) {
        return -errno.erofs();
    }

    @Override
    public int mkdir(String path, int mode) {
        return -errno.erofs();
    }

    @Override
    public int rmdir(String path) {
        return -errno.erofs();
    }

    @Override
    public int symlink(String target, String path) {
        return -errno.erofs();
    }

    @Override
    public int truncate(String path, long size, @Nullable FileInfo info) {
        return -errno.erofs();
    }

    @Override
    public int unlink(String path) {
        return -errno.erofs();
    }

    @Override
    public int utimens(String path, TimeSpec accessed, TimeSpec modified, @Nullable FileInfo info) {
        return -errno.erofs();
    }
}
