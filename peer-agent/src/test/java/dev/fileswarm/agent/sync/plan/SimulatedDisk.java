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

    final NavigableMap<String, Node> nodes = new TreeMap<>(TreePaths::compare);

    /** The paths that have changed since the machine last looked. */
    final Set<String> events = new LinkedHashSet<>();

    long marker;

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
        return put(path, new Node(entry, new FileIdentity(PathEntry.sizeOf(entry), now, now, inode), Trouble.NONE));
    }

    void delete(String path) {
        subtree(path).values().forEach(node -> inodes.clear((int) node.identity.inode()));
        events.addAll(subtree(path).keySet());
        subtree(path).clear();
    }

    void move(String from, String to) {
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

    /** The same entries in new files, with a new marker. */
    void restore(Map<String, PathEntry> backup) {
        List.copyOf(nodes.keySet()).forEach(this::delete);
        backup.forEach((path, entry) -> {
            if (isFolder(TreePaths.parent(path))) write(path, entry);
        });
        marker = tick();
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
