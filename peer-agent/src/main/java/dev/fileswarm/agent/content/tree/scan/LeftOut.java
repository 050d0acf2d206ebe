package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the rules of a push have left out, so that a later push notices when it would publish that.
 *
 * @param ignoreFiles the text of each {@code .fileswarmignore} by the path of its folder, and that of each {@code .gitignore} in use by its own
 * @param paths the topmost left-out paths, by identity; not the files whose suffixes are left out everywhere
 * @param folders the folders whose places the rules depend on, by identity; they cover files that were saved there after the push
 */
public record LeftOut(Map<String, String> ignoreFiles, Map<String, String> paths, Map<String, String> folders) {
    public static final LeftOut NONE = new LeftOut(Map.of(), Map.of(), Map.of());

    /** For each of the two maps. */
    private static final int MAX_IDENTITIES = 10_000;

    public static LeftOut read(TreeMetadata scan) throws IOException {
        return StoredJson.readIfIntact(scan.leftOut(), LeftOut.class).orElse(NONE);
    }

    /** Not synced, since the folder's record takes it over. */
    void write(TreeMetadata scan) throws IOException {
        if (!equals(NONE)) Files.writeString(scan.leftOut(), StoredJson.text(this));
    }

    /** Adds what an earlier push has seen and this one has not, since that may be moved back in. */
    public LeftOut after(LeftOut former) {
        return new LeftOut(ignoreFiles, merge(paths, former.paths), merge(folders, former.folders));
    }

    private static Map<String, String> merge(Map<String, String> current, Map<String, String> former) {
        Map<String, String> merged = new LinkedHashMap<>(current);
        Set<String> taken = Set.copyOf(current.values());
        former.forEach((identity, path) -> {
            if (merged.size() < MAX_IDENTITIES && !taken.contains(path)) merged.putIfAbsent(identity, path);
        });
        return merged;
    }

    /** Has no device, whose number a reboot may change. Empty for a path that is gone. */
    static Optional<String> identityOf(Path location) {
        try {
            return Optional.of(FileIdentity.of(location, LinkOption.NOFOLLOW_LINKS)
                            .inode() + ":" + FileInspector.current().birthTime(location));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Follows a walk. Not thread-safe. */
    static final class Builder {
        private final LeftOut found = new LeftOut(new TreeMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());

        void entered(List<String> names, Path location, Exclusions rules) {
            String path = String.join("/", names);
            rules.ignoreFileAt(names.size()).ifPresent(text -> found.ignoreFiles.put(path, text));
            rules.gitignoreAt(names.size())
                    .ifPresent(text -> found.ignoreFiles.put(TreePaths.child(path, ScanOptions.GITIGNORE), text));
            if (rules.dependOnPlace(names)) add(found.folders, path, location);
        }

        void excluded(String path, Path location) {
            add(found.paths, path, location);
        }

        private static void add(Map<String, String> identities, String path, Path location) {
            if (identities.size() < MAX_IDENTITIES)
                identityOf(location).ifPresent(identity -> identities.put(identity, path));
        }

        LeftOut build() {
            return found;
        }
    }
}
