package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Applies the rules for leaving entries out to single paths of a folder, and remembers the ignore files that it has read. Thread-safe. */
@NullMarked
public final class IgnoreRules {
    private static final int MAX_FOLDERS = 10_000;

    private final Path root;
    private final ScanOptions options;
    private final Map<String, Exclusions> byFolder = new ConcurrentHashMap<>();

    public IgnoreRules(Path root, ScanOptions options) {
        this.root = root;
        this.options = options;
    }

    /** Call this when an ignore file or a folder may have changed. */
    public void forget() {
        byFolder.clear();
    }

    /**
     * Why a path that is not published yet is left out.
     *
     * @throws ScanException if an ignore file above it cannot be used
     */
    public Optional<LeftOutReason> reasonIfNew(String path, boolean isFolder) throws ScanException {
        Exclusions rules = inside(TreePaths.parent(path));
        List<String> names = namesOf(path);
        return rules.reasonFor(PathNames.current().locate(root, path), names, isFolder)
                .or(() -> Optional.of(LeftOutReason.DESKTOP_FILE).filter(_ -> !isFolder && rules.isDesktopFile(names)));
    }

    /** Whether no version may have this path, since it belongs to version control or to Fileswarm itself. */
    public boolean isReserved(String path) {
        return new Exclusions(options).isReserved(PathNames.current().locate(root, path), TreePaths.name(path));
    }

    private Exclusions inside(String folder) throws ScanException {
        Exclusions known = byFolder.get(folder);
        if (known != null) return known;
        List<String> names = namesOf(folder);
        Path location = folder.isEmpty() ? root : PathNames.current().locate(root, folder);
        Path file = location.resolve(ScanOptions.IGNORE_FILE);
        // Half of an ignore file may let secrets through.
        Optional<String> unfinished = Files.exists(file) ? new IncompleteFiles().reasonFor(file) : Optional.empty();
        if (unfinished.isPresent()) throw ScanException.unfinished(file, unfinished.get());
        Exclusions outer = folder.isEmpty()
                ? new Exclusions(options)
                : inside(TreePaths.parent(folder)).entering(names);
        Exclusions rules = outer.inside(location, names.size());
        if (byFolder.size() == MAX_FOLDERS) byFolder.clear();
        byFolder.put(folder, rules);
        return rules;
    }

    private static List<String> namesOf(String path) {
        return path.isEmpty() ? List.of() : List.of(path.split("/", -1));
    }
}
