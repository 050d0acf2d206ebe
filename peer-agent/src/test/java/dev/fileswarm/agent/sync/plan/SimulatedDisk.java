package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A folder in memory, as its user changes it. It reuses inodes at once, as ext4 does.
 *
 * <p>It ignores the names that start with {@code _}, the path {@code a/secret}, local conflict copies, and, while it has an ignore file, the
 * name {@code tmp}.
 */
class SimulatedDisk {
    /** What can be wrong with a path. */
    enum Trouble {
        NONE,
        UNREADABLE,
        UNFINISHED,
        /** A file is open, or a folder is read-only. */
        LOCKED
    }

    record Node(PathEntry entry, FileIdentity identity, Trouble trouble) {
        boolean isFolder() {
            return entry instanceof PathEntry.Folder;
        }
    }

    /** A disk that can be mounted in the folder. While it is not, it has its paths, each with a leading slash, and the empty one. */
    record Removable(String name, Map<String, Node> nodes) {}

    static final Folder.Marker NO_MARKER = new Folder.Marker(Set.of(), 0);

    final NavigableMap<String, Node> nodes = new TreeMap<>(TreePaths::compare);

    /** The paths that have changed since the machine last looked. */
    final Set<String> events = new LinkedHashSet<>();

    Folder.Marker marker = NO_MARKER;

    /** Null while no other disk is mounted in the folder. */
    String mountPoint;

    Removable mounted;

    /** What the mounted disk hides. */
    private Map<String, Node> hidden;

    private final Map<Long, Long> birthsByInode = new HashMap<>();

    private final BitSet inodes = new BitSet();
    private long time;

    long tick() {
        return ++time;
    }

    /** A content that only this write has. Its size is its number. */
    PathEntry.File fileOf(int write) {
        return new PathEntry.File(new ContentId(Digest.sha256("" + write), ChunkLayout.standard(write)), false, write);
    }

    /** A name that is always ignored. */
    String ignoredName() {
        return "_build";
    }

    boolean isFolder(String path) {
        return path.isEmpty() || (nodes.containsKey(path) && nodes.get(path).isFolder());
    }

    NavigableMap<String, Node> subtree(String path) {
        return nodes.subMap(path, true, path + "\0", false);
    }

    boolean isIgnored(String path) {
        if (path.isEmpty()) return false;
        String name = TreePaths.name(path);
        return name.startsWith("_")
                || path.equals("a/secret")
                || ConflictNames.isOne(name)
                || isListed(path)
                || isIgnored(TreePaths.parent(path));
    }

    /** Whether the line of the ignore file names a path, or a folder above it. */
    boolean isListed(String path) {
        return nodes.containsKey(ScanOptions.IGNORE_FILE) && ("/" + path + "/").contains("/tmp/");
    }

    /** Writes a file in place if it can, and replaces anything else. */
    Node write(String path, PathEntry entry) {
        Node former = nodes.get(path);
        boolean isInPlace = former != null && former.entry instanceof PathEntry.File && entry instanceof PathEntry.File;
        if (!isInPlace) delete(path);
        int inode = isInPlace ? (int) former.identity.inode() : inodes.nextClearBit(1);
        inodes.set(inode);
        long now = tick();
        if (!isInPlace) birthsByInode.put((long) inode, now);
        return put(path, new Node(entry, new FileIdentity(PathEntry.sizeOf(entry), now, now, inode), Trouble.NONE));
    }

    void delete(String path) {
        subtree(path).values().forEach(node -> inodes.clear((int) node.identity.inode()));
        events.addAll(subtree(path).keySet());
        subtree(path).clear();
    }

    /** Writes a file that has the time of its original, as {@code cp -a} does. */
    void copy(String path, Node original) {
        FileIdentity copy = write(path, original.entry).identity;
        put(
                path,
                new Node(
                        original.entry,
                        new FileIdentity(
                                copy.sizeBytes(), original.identity.modifiedNanos(), copy.changedNanos(), copy.inode()),
                        Trouble.NONE));
    }

    boolean isCreatedAfter(String path, long time) {
        return !nodes.containsKey(path)
                || birthsByInode.get(nodes.get(path).identity.inode()) > time;
    }

    /** Returns a disk with these files at its top. */
    Removable format(String name, Map<String, PathEntry> files) {
        Set<String> unheard = new LinkedHashSet<>(events);
        write(name, PathEntry.FOLDER);
        files.forEach((path, entry) -> write(name + "/" + path, entry));
        events.retainAll(unheard);
        return new Removable(name, exchange(name, Map.of()));
    }

    /** Mounts a disk over a folder. That has no event. */
    void mount(String folder, Removable other) {
        hidden = exchange(folder, other.nodes);
        mountPoint = folder;
        mounted = other;
    }

    Removable unmount() {
        events.addAll(subtree(mountPoint).keySet());
        Removable removed = new Removable(mounted.name, exchange(mountPoint, hidden));
        mountPoint = null;
        return removed;
    }

    /** Whether a path is the mount point, or lies above it. It cannot be deleted then. */
    boolean holdsMount(String path) {
        return mountPoint != null && TreePaths.isWithin(mountPoint, path);
    }

    private Map<String, Node> exchange(String folder, Map<String, Node> next) {
        Map<String, Node> former = new LinkedHashMap<>();
        subtree(folder).forEach((path, node) -> former.put(path.substring(folder.length()), node));
        subtree(folder).clear();
        next.forEach((path, node) -> nodes.put(folder + path, node));
        return former;
    }

    void move(String from, String to) {
        if (holdsMount(from)) mountPoint = to + mountPoint.substring(from.length());
        delete(to);
        Map<String, Node> moved = new LinkedHashMap<>(subtree(from));
        subtree(from).clear();
        moved.forEach((path, node) -> nodes.put(to + path.substring(from.length()), node));
        // A watcher reports what it finds in a new folder, and what it has lost with a former one.
        moved.keySet().forEach(path -> events.addAll(List.of(path, to + path.substring(from.length()))));
        set(to, nodes.get(to).trouble);
    }

    /** Changes the ctime too. */
    void set(String path, Trouble trouble) {
        Node node = nodes.get(path);
        FileIdentity was = node.identity;
        put(
                path,
                new Node(
                        node.entry,
                        new FileIdentity(was.sizeBytes(), was.modifiedNanos(), tick(), was.inode()),
                        trouble));
    }

    private Node put(String path, Node node) {
        nodes.put(path, node);
        events.add(path);
        return node;
    }

    /** The same entries in new files, with a marker of another generation. */
    void restore(Map<String, PathEntry> backup) {
        List.copyOf(nodes.keySet()).forEach(this::delete);
        backup.forEach((path, entry) -> {
            if (isFolder(TreePaths.parent(path))) write(path, entry);
        });
        replaceMarker(new Folder.Marker(Set.of(-tick()), tick()));
    }

    void replaceMarker(Folder.Marker next) {
        marker = next;
    }

    SortedMap<String, PathEntry> entries() {
        SortedMap<String, PathEntry> entries = new TreeMap<>(TreePaths::compare);
        nodes.forEach((path, node) -> entries.put(path, node.entry));
        return entries;
    }

    Stream<ContentId> contents(String path) {
        return (path.isEmpty() ? nodes : subtree(path))
                .values().stream()
                        .flatMap(node ->
                                node.entry instanceof PathEntry.File file ? Stream.of(file.content()) : Stream.empty());
    }
}
