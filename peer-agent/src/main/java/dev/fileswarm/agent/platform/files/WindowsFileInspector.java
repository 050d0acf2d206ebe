package dev.fileswarm.agent.platform.files;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.fileswarm.agent.platform.win32.FileHandle;
import dev.fileswarm.agent.platform.win32.Win32;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Asks Windows for the file id and the change time, which the JDK does not show. A file's mode is made up from its attributes. */
final class WindowsFileInspector implements FileInspector {
    static final FileInspector INSTANCE = new WindowsFileInspector();

    private static final int FOLDER_MODE = 0040755;
    private static final int FILE_MODE = 0100644;
    private static final int READ_ONLY_FILE_MODE = 0100444;
    private static final int LINK_MODE = 0120777;
    private static final int SPECIAL_MODE = 0140755;

    private static final int ATTRIBUTE_READ_ONLY = 0x1;
    private static final int ATTRIBUTE_DIRECTORY = 0x10;
    private static final int ATTRIBUTE_REPARSE_POINT = 0x400;
    private static final int TAG_SYMBOLIC_LINK = 0xa000_000c;
    private static final int TAG_SOCKET = 0x8000_0023;
    /** Set in the tags that lead to another path. A file of OneDrive has a tag without it. */
    private static final int TAG_NAME_SURROGATE = 0x2000_0000;

    // The classes of GetFileInformationByHandleEx.
    private static final int BASIC_INFO = 0;
    private static final int ATTRIBUTE_TAG_INFO = 9;
    private static final int ID_INFO = 18;

    /** Windows counts tenths of a microsecond since 1601. */
    private static final long TICKS_AT_1970 = 116_444_736_000_000_000L;

    private static final int NANOS_PER_TICK = 100;

    static FileStatus statusOf(Path path, LinkOption... options) throws IOException {
        try (Win32 windows = new Win32();
                FileHandle file = FileHandle.open(windows, path, FileHandle.READ_ATTRIBUTES, options)) {
            MemorySegment info = windows.allocate(52); // BY_HANDLE_FILE_INFORMATION
            windows.require(path, "GetFileInformationByHandle", file.value(), info);
            MemorySegment times = windows.allocate(40); // FILE_BASIC_INFO
            windows.require(path, "GetFileInformationByHandleEx", file.value(), BASIC_INFO, times, times.byteSize());
            long modified = times.get(JAVA_LONG, 16);
            long changed = times.get(JAVA_LONG, 24);

            // The ids of ReFS need 128 bits. FAT has only the short form, and no change time.
            MemorySegment id = windows.allocate(24); // FILE_ID_INFO
            long inode = windows.succeeds("GetFileInformationByHandleEx", file.value(), ID_INFO, id, id.byteSize())
                    ? id.get(JAVA_LONG, 8) ^ Long.reverse(id.get(JAVA_LONG, 16))
                    : highAndLow(info, 44);

            int attributes = info.get(JAVA_INT, 0);
            MemorySegment tag = windows.allocate(8); // FILE_ATTRIBUTE_TAG_INFO
            if ((attributes & ATTRIBUTE_REPARSE_POINT) != 0)
                windows.require(
                        path, "GetFileInformationByHandleEx", file.value(), ATTRIBUTE_TAG_INFO, tag, tag.byteSize());

            return FileStatus.of(
                    modeOf(attributes, tag.get(JAVA_INT, 4)),
                    Integer.toUnsignedLong(info.get(JAVA_INT, 28)),
                    info.get(JAVA_INT, 40),
                    new FileIdentity(
                            highAndLow(info, 32), nanos(modified), nanos(changed == 0 ? modified : changed), inode));
        }
    }

    private static long highAndLow(MemorySegment fields, int offset) {
        return ((long) fields.get(JAVA_INT, offset) << Integer.SIZE)
                | Integer.toUnsignedLong(fields.get(JAVA_INT, offset + Integer.BYTES));
    }

    private static long nanos(long ticks) {
        return Math.clamp(ticks - TICKS_AT_1970, Long.MIN_VALUE / NANOS_PER_TICK, Long.MAX_VALUE / NANOS_PER_TICK)
                * NANOS_PER_TICK;
    }

    static int modeOf(int attributes, int reparseTag) {
        if (reparseTag == TAG_SYMBOLIC_LINK) return LINK_MODE;
        if (reparseTag == TAG_SOCKET || (reparseTag & TAG_NAME_SURROGATE) != 0) return SPECIAL_MODE;
        if ((attributes & ATTRIBUTE_DIRECTORY) != 0) return FOLDER_MODE;
        return (attributes & ATTRIBUTE_READ_ONLY) != 0 ? READ_ONLY_FILE_MODE : FILE_MODE;
    }

    @Override
    public int linkCount(Path file) throws IOException {
        return statusOf(file, LinkOption.NOFOLLOW_LINKS).links();
    }

    @Override
    public long diskOf(Path path) throws IOException {
        return statusOf(path).device();
    }

    @Override
    public long birthTime(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .creationTime()
                .to(TimeUnit.NANOSECONDS);
    }

    @Override
    public Object keyOf(Path path) throws IOException {
        FileStatus status = statusOf(path, LinkOption.NOFOLLOW_LINKS);
        return List.of(status.device(), status.identity().inode());
    }
}
