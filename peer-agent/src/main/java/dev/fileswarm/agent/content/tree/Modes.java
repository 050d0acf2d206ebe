package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The permissions that the files and folders of a tree have had on this machine. A tree's id covers only the owner's executable bit.
 *
 * <p>The record stays small: it has the usual mode, and the paths that differ. Where those are too many, it names their folders, and
 * then nothing. It may therefore answer with fewer permissions than a path had, but never with more. Immutable.
 */
public record Modes(Table files, Table folders) {
    public static final int ALL = 0777;
    public static final Modes ANY = uniform(ALL);
    public static final Modes OWNER_ONLY = uniform(0700);

    /** The most paths that are named for one mode. */
    static final int MAX_NAMED = 200;

    /**
     * The modes of one kind of entry.
     *
     * @param others by path, which is empty for the root; a key that ends in a slash stands for the entries of that folder
     */
    public record Table(int usual, Map<String, Integer> others) {
        public int of(String path) {
            if (others.isEmpty()) return usual;
            Integer own = others.get(path);
            return own != null ? own : others.getOrDefault(siblingsOf(path), usual);
        }

        /** The permissions that both tables give. */
        public Table and(Table other) {
            if (equals(other)) return this;
            int common = usual & other.usual;
            Map<String, Integer> both = new HashMap<>();
            Stream.concat(others.keySet().stream(), other.others.keySet().stream())
                    .forEach(path -> both.put(path, of(path) & other.of(path)));
            both.values().removeIf(mode -> mode == common);
            return new Table(common, both);
        }
    }

    private static Modes uniform(int mode) {
        return new Modes(new Table(mode, Map.of()), new Table(mode, Map.of()));
    }

    private static String siblingsOf(String path) {
        return TreePaths.parent(path) + "/";
    }

    /** The permissions that both give. */
    public Modes and(Modes other) {
        return new Modes(files.and(other.files), folders.and(other.folders));
    }

    /** Restricts only the paths that have an unusual mode. */
    public Modes exceptions() {
        return new Modes(new Table(ALL, files.others()), new Table(ALL, folders.others()));
    }

    /** Collects the modes that {@code stat} has returned. A path may be added again with another mode. Not thread-safe. */
    public static final class Builder {
        private final Map<Integer, Group> files = new TreeMap<>();
        private final Map<Integer, Group> folders = new TreeMap<>();

        /** The paths that have one mode. Each set stops growing when it has more than {@link #MAX_NAMED} members. */
        private static final class Group {
            final Set<String> paths = new HashSet<>();
            final Set<String> parents = new HashSet<>();

            void add(String path) {
                if (paths.size() <= MAX_NAMED) paths.add(path);
                if (parents.size() <= MAX_NAMED) parents.add(siblingsOf(path));
            }
        }

        /** Ignores links. */
        public void add(String path, FileStatus status) {
            if (status.kind() == FileStatus.Kind.FILE) addFile(path, status.mode());
            if (status.kind() == FileStatus.Kind.FOLDER) addFolder(path, status.mode());
        }

        /** A plain file counts as executable for its readers, so that 644 and 755 are one mode. Its tree says which it is. */
        public void addFile(String path, int mode) {
            int limit = (mode & Permissions.OWNER_EXECUTE) != 0 ? mode : mode | ((mode & 0044) >> 2);
            add(files, path, (limit & ALL) | 0500);
        }

        /** The owner keeps full access to a folder, which an update needs. */
        public void addFolder(String path, int mode) {
            add(folders, path, (mode & ALL) | 0700);
        }

        /** A group that names its paths must not name one that has another mode by now. */
        private static void add(Map<Integer, Group> groups, String path, int mode) {
            groups.entrySet().removeIf(other -> {
                Set<String> named = other.getValue().paths;
                return other.getKey() != mode && named.size() <= MAX_NAMED && named.remove(path) && named.isEmpty();
            });
            groups.computeIfAbsent(mode, _ -> new Group()).add(path);
        }

        /** With {@code isTypical}, the commonest mode also stands for the paths that were not added. */
        public Modes build(boolean isTypical) {
            return new Modes(build(files, isTypical), build(folders, isTypical));
        }

        private static Table build(Map<Integer, Group> groups, boolean isTypical) {
            Group commonest = groups.values().stream()
                    .max(Comparator.comparingInt((Group group) -> group.paths.size())
                            .thenComparingInt(group -> group.parents.size()))
                    .filter(_ -> isTypical)
                    .orElse(null);
            Predicate<Group> isUnnamed = group -> group.equals(commonest) || group.parents.size() > MAX_NAMED;
            int usual = groups.entrySet().stream()
                    .filter(group -> isUnnamed.test(group.getValue()))
                    .mapToInt(Map.Entry::getKey)
                    .reduce(ALL, (one, other) -> one & other);
            Map<String, Integer> others = new HashMap<>();
            groups.forEach((mode, group) -> {
                if (isUnnamed.test(group)) return;
                if (group.paths.size() <= MAX_NAMED) group.paths.forEach(path -> others.put(path, mode));
                else group.parents.forEach(parent -> others.merge(parent, mode & usual, (one, other) -> one & other));
            });
            return new Table(usual, others);
        }
    }
}
