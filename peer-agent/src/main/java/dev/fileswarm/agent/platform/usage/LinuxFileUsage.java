package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks {@link Leases} first, and reads {@code /proc} unless a lease shows that the file has no writer. Descriptors and mappings are searched
 * separately, since most callers need only one kind. A refused lease also finds the writers that {@code /proc} does not show.
 */
final class LinuxFileUsage implements FileUsage {
    private static final Path OWN_DESCRIPTORS = Path.of("/proc/self/fd");

    /** As in makedev(3). */
    private static final long MAJOR_BITS = 0xffff_f000_000f_ff00L;

    /** A chroot may lack it. */
    static final boolean HAS_PROC = Files.isDirectory(OWN_DESCRIPTORS);

    /** The links in {@code /proc/PID/fd}, by file name. A container has other paths, and following every link could hang on a dead mount. */
    private final Map<Path, List<Path>> descriptors = new HashMap<>();

    /** The files about which the kernel has told nothing. */
    private final Set<Path> unleased = new HashSet<>();

    private @Nullable Path lastLeased;
    private Answer lastAnswer = Answer.UNKNOWN;
    private boolean hasDescriptors;
    private @Nullable MappedFiles mappings;

    private void readDescriptors() {
        hasDescriptors = true;
        String self = Long.toString(ProcessHandle.current().pid());
        for (Path process : list(Path.of("/proc"))) {
            String id = process.getFileName().toString();
            if (Character.isDigit(id.charAt(0)) && !id.equals(self))
                list(process.resolve("fd")).forEach(this::add);
        }
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        } catch (IOException | UncheckedIOException endedOrForeign) {
            return List.of();
        }
    }

    private void add(Path descriptor) {
        try {
            Path name = Files.readSymbolicLink(descriptor).getFileName();
            if (name != null)
                descriptors.computeIfAbsent(name, _ -> new ArrayList<>()).add(descriptor);
        } catch (IOException e) {
            // It has been closed.
        }
    }

    private MappedFiles mappings() {
        if (mappings == null) mappings = MappedFiles.read();
        return mappings;
    }

    @Override
    public Answer isMappedForWriting(Path file) {
        try {
            if (mappings == null && isOnBlockDevice(file) && askKernel(file) == Answer.NO) return Answer.NO;
            return Answer.of(mappings().contains(file));
        } catch (IOException gone) {
            return Answer.NO;
        }
    }

    /** A stacked file system, such as overlayfs, maps the file beneath it, which a lease does not see. Its device has the major number 0. */
    private static boolean isOnBlockDevice(Path file) throws IOException {
        return (FileStatus.of(file).device() & MAJOR_BITS) != 0;
    }

    /** Most callers ask two questions about each file, which one lease answers. */
    private Answer askKernel(Path file) {
        if (!file.equals(lastLeased)) lastAnswer = Leases.hasWriter(file);
        lastLeased = file;
        if (lastAnswer == Answer.UNKNOWN) unleased.add(file);
        return lastAnswer;
    }

    @Override
    public boolean hasMappingOf(long inode) {
        return mappings().hasInode(inode);
    }

    @Override
    public Answer isOpenForWriting(Path file) {
        return Answer.of(
                askKernel(file) != Answer.NO && (isWrittenAs(file.getFileName(), file) || hasHiddenWriter(file)));
    }

    @Override
    public Answer isOpenForWriting(Path file, Path formerPath) {
        return askKernel(file) != Answer.NO && isWrittenAs(Path.of(formerPath.getFileName() + " (deleted)"), file)
                ? Answer.YES
                : isOpenForWriting(file);
    }

    /** A lease also counts this process and all mappings. The second one is for a descriptor that this process has closed meanwhile. */
    private boolean hasHiddenWriter(Path file) {
        return askKernel(file) == Answer.YES
                && isMappedForWriting(file) == Answer.NO
                && list(OWN_DESCRIPTORS).stream().noneMatch(descriptor -> writes(descriptor, file))
                && Leases.provesWriter(file);
    }

    @Override
    public boolean mayHideWriter(Path file) throws IOException {
        return unleased.contains(file) && PosixFileUsage.isWritableByOthers(file);
    }

    private boolean isWrittenAs(Path name, Path file) {
        if (!hasDescriptors) readDescriptors();
        return descriptors.getOrDefault(name, List.of()).stream().anyMatch(descriptor -> writes(descriptor, file));
    }

    @Override
    public FolderUse useOf(Path folder) throws IOException {
        return FolderUsers.find(folder);
    }

    @Override
    public Optional<String> problem() {
        return Optional.empty();
    }

    /** The link's permissions are the descriptor's access mode. */
    private static boolean writes(Path descriptor, Path file) {
        try {
            return Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    && Files.isSameFile(descriptor, file);
        } catch (IOException closed) {
            return false;
        }
    }
}
