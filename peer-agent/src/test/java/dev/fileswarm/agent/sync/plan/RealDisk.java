package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.sync.disk.Staging;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A real folder, as its user changes it. Its {@link #nodes} are what the last {@link #look} has found, so a story chooses and checks in the
 * same way as in memory. The user's troubles are documents that are open in LibreOffice.
 */
final class RealDisk extends SimulatedDisk {
    /** Each file begins with these lines, so that any of them can be the ignore file. */
    private static final String RULES = "tmp\n/a/secret\n#";

    private static final int BYTES_BEFORE_FIRST_WRITE = 100;

    final Path root;

    private final Supplier<Path> spareFolders;

    /** The folders that stand for removable disks, by the names of those. */
    private final Map<String, Path> removables = new HashMap<>();

    /** @param spareFolders makes empty folders outside the root */
    RealDisk(Path root, Supplier<Path> spareFolders) {
        this.spareFolders = spareFolders;
        this.root = root;
        unchecked(() -> Files.createDirectories(root));
    }

    interface Work {
        void run() throws IOException;
    }

    static void unchecked(Work work) {
        try {
            work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] bytesOf(long sizeBytes) {
        return (RULES + "-".repeat((int) sizeBytes - RULES.length())).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    PathEntry.File fileOf(int write) {
        byte[] bytes = bytesOf(BYTES_BEFORE_FIRST_WRITE + write);
        StreamHasher hasher = new StreamHasher();
        hasher.update(bytes, 0, bytes.length);
        return new PathEntry.File(hasher.finish(), false, write);
    }

    @Override
    String ignoredName() {
        return ".git";
    }

    @Override
    boolean isIgnored(String path) {
        if (path.isEmpty()) return false;
        String name = TreePaths.name(path);
        boolean hasRules = nodes.containsKey(ScanOptions.IGNORE_FILE);
        return name.equals(ignoredName())
                || ConflictNames.isOne(name)
                || (hasRules && (name.equals("tmp") || path.equals("a/secret")))
                || isIgnored(TreePaths.parent(path));
    }

    @Override
    Node write(String path, PathEntry entry) {
        Node former = nodes.get(path);
        Path file = root.resolve(path);
        if (former != null && !(former.entry() instanceof PathEntry.File && entry instanceof PathEntry.File))
            delete(path);
        act(path, () -> {
            Files.deleteIfExists(lockOf(file));
            switch (entry) {
                case PathEntry.Folder _ -> Files.createDirectory(file);
                case PathEntry.Link link -> Files.createSymbolicLink(file, Path.of(link.target()));
                case PathEntry.File next -> {
                    boolean isSame = former != null
                            && former.entry() instanceof PathEntry.File was
                            && was.content().equals(next.content());
                    if (!isSame) Files.write(file, bytesOf(next.content().sizeBytes()));
                    // Within one tick of the kernel's clock, a change of the mode may leave the ctime as it is.
                    do FileAccess.current().setPermissions(file, next.isExecutable() ? 0755 : 0644);
                    while (isSame && FileIdentity.of(file).equals(former.identity()));
                }
            }
        });
        return nodes.get(path);
    }

    @Override
    void delete(String path) {
        if (!nodes.containsKey(path)) return;
        act(path, () -> {
            Files.deleteIfExists(lockOf(root.resolve(path)));
            Folders.deleteRecursively(root.resolve(path));
        });
    }

    @Override
    void move(String from, String to) {
        delete(to);
        act(to, () -> {
            Files.deleteIfExists(lockOf(root.resolve(from)));
            Files.move(root.resolve(from), root.resolve(to));
        });
    }

    @Override
    void set(String path, Trouble trouble) {
        if (!(nodes.get(path).entry() instanceof PathEntry.File)) return;
        Path lock = lockOf(root.resolve(path));
        act(path, () -> {
            if (trouble == Trouble.NONE) Files.deleteIfExists(lock);
            else Files.writeString(lock, "user");
        });
    }

    private static Path lockOf(Path file) {
        return file.resolveSibling(".~lock." + file.getFileName() + "#");
    }

    @Override
    void replaceMarker(Folder.Marker next) {
        Path location = root.resolve(OwnFiles.SYNC_PREFIX);
        unchecked(() -> {
            Folders.deleteRecursively(location);
            for (long generation : next.generations())
                Files.createFile(Files.createDirectories(location)
                        .resolve("generation-" + HexFormat.of().toHexDigits(generation)));
        });
    }

    @Override
    Removable format(String name, Map<String, PathEntry> files) {
        removables.put(name, spareFolders.get());
        files.forEach(new RealDisk(removables.get(name), spareFolders)::write);
        return new Removable(name, Map.of());
    }

    @Override
    void mount(String folder, Removable other) {
        Set<String> unheard = new LinkedHashSet<>(events);
        try {
            SmallDisk.bind(removables.get(other.name()), root.resolve(folder));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        mounted = other;
        mountPoint = folder;
        look();
        events.retainAll(unheard);
    }

    @Override
    Removable unmount() {
        unchecked(() -> SmallDisk.unmount(root.resolve(mountPoint)));
        mountPoint = null;
        look();
        return mounted;
    }

    /** As {@code rm -r} and {@code cp -r} do it. */
    @Override
    void restore(Map<String, PathEntry> backup) {
        unchecked(() -> {
            for (String name : root.toFile().list()) Folders.deleteRecursively(root.resolve(name));
        });
        look();
        super.restore(backup);
    }

    private void act(String path, Work work) {
        unchecked(work);
        events.add(path);
        look();
    }

    /** Reads the folder, and gives each path that has changed an event. It fails for a file that nobody has written. */
    void look() {
        Map<String, Node> former = new TreeMap<>(nodes);
        nodes.clear();
        // A mount moves with a folder above it.
        if (mountPoint != null)
            mountPoint = root.relativize(
                            Path.of(MountTable.current().below(root).getFirst()))
                    .toString();
        unchecked(() -> lookInto(""));
        Stream.concat(former.keySet().stream(), nodes.keySet().stream())
                .filter(path -> !Objects.equals(former.get(path), nodes.get(path)))
                .forEach(events::add);
    }

    private void lookInto(String folder) throws IOException {
        for (String name : root.resolve(folder).toFile().list()) {
            String path = TreePaths.child(folder, name);
            Path file = root.resolve(path);
            if (name.startsWith(OwnFiles.SYNC_PREFIX) || name.startsWith(".~lock.") || LeftFile.isUnfinished(file))
                continue;
            FileStatus status = FileStatus.of(file, LinkOption.NOFOLLOW_LINKS);
            PathEntry entry = switch (status.kind()) {
                case FOLDER -> PathEntry.FOLDER;
                case LINK -> new PathEntry.Link(Files.readSymbolicLink(file).toString());
                case FILE, SPECIAL -> read(file, status);
            };
            Trouble trouble = lockOf(file).toFile().exists() ? Trouble.UNFINISHED : Trouble.NONE;
            nodes.put(path, new Node(entry, Local.of(entry, status.identity()).identity(), trouble));
            if (status.kind() == FileStatus.Kind.FOLDER) lookInto(path);
        }
    }

    private PathEntry.File read(Path file, FileStatus status) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        assertThat(bytes.length > BYTES_BEFORE_FIRST_WRITE && Arrays.equals(bytes, bytesOf(bytes.length)))
                .as("%s is whole", file)
                .isTrue();
        PathEntry.File written = fileOf(bytes.length - BYTES_BEFORE_FIRST_WRITE);
        return new PathEntry.File(written.content(), status.isExecutable(), written.modifiedNanos());
    }

    /** A file that a killed agent has left may have a second name in the user's folder. */
    boolean isStaged(ContentId content) {
        Staging staging = new Staging(root);
        try {
            return staging.has(content)
                    && FileStatus.of(staging.fileOf(content)).links() == 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
