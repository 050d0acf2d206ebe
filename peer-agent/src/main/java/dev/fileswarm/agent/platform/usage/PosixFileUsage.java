package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.files.OwnerChange;
import dev.fileswarm.agent.platform.usage.LsofListing.Access;
import dev.fileswarm.agent.platform.usage.LsofListing.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks {@link Lsof} once about the expected files. One listing of all processes answers the other questions, and those that the first run
 * has left open. Files are recognised by their numbers, and folders by their paths.
 */
final class PosixFileUsage implements FileUsage {
    /** On macOS, a path such as {@code /Users} also exists below this one, and neither is a symbolic link. */
    private static final String DATA_VOLUME = "/System/Volumes/Data";

    /** More files may not fit on a command line. */
    static final int MAX_EXPECTED = 500;

    private static final String ACCOUNT = System.getProperty("user.name");

    private final long self = ProcessHandle.current().pid();
    private final Lsof lsof;
    private final Set<Path> expected = new LinkedHashSet<>();
    private @Nullable LsofListing ofExpected;
    private @Nullable LsofListing listing;

    PosixFileUsage(Lsof lsof) {
        this.lsof = lsof;
    }

    private LsofListing listing() {
        if (listing == null) listing = lsof.list();
        return listing;
    }

    @Override
    public void expect(Stream<Path> files) {
        files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .limit(MAX_EXPECTED + 1L - expected.size())
                .forEach(expected::add);
    }

    @Override
    public Answer isOpenForWriting(Path file) {
        List<Entry> uses = usesOf(file);
        if (uses == null) return Answer.UNKNOWN;
        return Answer.of(uses.stream().anyMatch(use -> use.access() == Access.WRITE && use.pid() != self));
    }

    /** Root sees every program. */
    @Override
    public boolean mayHideWriter(Path file) throws IOException {
        return !ACCOUNT.equals(OwnerChange.ROOT) && isWritableByOthers(file);
    }

    /** On Linux, the group's bits also show what an access control list allows. */
    static boolean isWritableByOthers(Path file) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        return attributes.permissions().contains(PosixFilePermission.GROUP_WRITE)
                || attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE)
                || !attributes.owner().getName().equals(ACCOUNT);
    }

    /** A mapping counts as writable if its process also has the file open for writing, as SQLite and Python's mmap do. */
    @Override
    public Answer isMappedForWriting(Path file) {
        List<Entry> uses = usesOf(file);
        if (uses == null) return Answer.UNKNOWN;
        List<Long> mappers = uses.stream()
                .filter(use -> use.access() == Access.MAPPED)
                .map(Entry::pid)
                .toList();
        if (mappers.isEmpty()) return Answer.NO;
        return uses.stream().anyMatch(use -> use.access() == Access.WRITE && mappers.contains(use.pid()))
                ? Answer.YES
                : Answer.UNKNOWN;
    }

    @Override
    public boolean hasMappingOf(long inode) {
        return listing().withInode(inode).stream().anyMatch(use -> use.access() == Access.MAPPED);
    }

    /** Returns null if the uses are unknown. */
    private @Nullable List<Entry> usesOf(Path file) {
        if (expected.size() <= MAX_EXPECTED && expected.contains(file)) {
            if (ofExpected == null) ofExpected = lsof.list(expected);
            List<Entry> uses = usesIn(ofExpected, file);
            if (uses.stream().anyMatch(use -> use.pid() == self)) return uses;
        }
        if (Files.notExists(file)) return List.of();
        return problem().isPresent() ? null : usesIn(listing(), file);
    }

    /**
     * A device number has 32 bits on macOS, which the JDK and lsof widen differently. Some file systems show another device to lsof than
     * to {@code stat}, so an equal path also counts.
     */
    private static List<Entry> usesIn(LsofListing listing, Path file) {
        try {
            FileNumber number = FileNumber.of(file);
            List<Entry> candidates = listing.withInode(number.inode());
            if (candidates.isEmpty()) return candidates;
            String name = LsofListing.spell(file.toRealPath());
            return candidates.stream()
                    .filter(use -> (int) use.number().device() == (int) number.device()
                            || use.name().equals(name))
                    .toList();
        } catch (IOException gone) {
            return List.of();
        }
    }

    @Override
    public FolderUse useOf(Path folder) throws IOException {
        if (!Files.exists(folder)) return FolderUse.NONE;
        Path real = folder.toRealPath();
        String prefix = LsofListing.spell(real) + "/";
        return listing()
                .entries()
                .filter(use -> use.pid() != self && isAt(prefix, use.name()))
                .min(Comparator.comparingLong(Entry::pid))
                .map(use -> FolderUse.by(use.pid(), use.command()))
                .or(() -> findInArguments(real))
                .or(() -> problem().map(FolderUse::unknown))
                .orElse(FolderUse.NONE);
    }

    private static boolean isAt(String prefix, String name) {
        return (name + "/")
                .startsWith(
                        prefix,
                        name.startsWith(DATA_VOLUME) && !prefix.startsWith(DATA_VOLUME) ? DATA_VOLUME.length() : 0);
    }

    private Optional<FolderUse> findInArguments(Path folder) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != self
                        && process.info().commandLine().orElse("").contains(folder + "/"))
                .findFirst()
                .map(process -> {
                    String program = process.info().command().orElse("unknown");
                    return FolderUse.by(process.pid(), program.substring(program.lastIndexOf('/') + 1));
                });
    }

    @Override
    public Optional<String> problem() {
        return listing().problem();
    }
}
