package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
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
    private final ByFolder actual;

    /** The rules that the folder would have if its user said yes to {@code .gitignore} files. An answer that it has still holds. */
    private final ByFolder withGitignore;

    private final boolean waitsForWriters;

    public IgnoreRules(Path root, ScanOptions options) {
        this(root, options, /* waitsForWriters= */ true);
    }

    /** @param waitsForWriters whether an ignore file that is being written cannot be used */
    public IgnoreRules(Path root, ScanOptions options, boolean waitsForWriters) {
        this.waitsForWriters = waitsForWriters;
        this.root = root;
        this.actual = new ByFolder(new Exclusions(options));
        this.withGitignore = new ByFolder(new Exclusions(options, /* usesGitignore= */ true));
    }

    /** Call this when an ignore file or a folder may have changed. */
    public void forget() {
        actual.known.clear();
        withGitignore.known.clear();
    }

    /**
     * Why a path that is not published yet is left out.
     *
     * @throws ScanException if an ignore file above it cannot be used
     */
    public Optional<LeftOutReason> reasonIfNew(String path, boolean isFolder) throws ScanException {
        Exclusions rules = actual.inside(TreePaths.parent(path));
        List<String> names = namesOf(path);
        return rules.reasonFor(PathNames.current().locate(root, path), names, isFolder)
                .or(() -> Optional.of(LeftOutReason.DESKTOP_FILE).filter(_ -> !isFolder && rules.isDesktopFile(names)));
    }

    /** Whether a line of an ignore file names a path, or a folder above it. The path need not exist. Throws as {@link #reasonIfNew}. */
    public boolean lists(String path, boolean isFolder) throws ScanException {
        return actual.inside(TreePaths.parent(path)).lists(namesOf(path), isFolder);
    }

    /** Whether a {@code .gitignore} names a path that is not left out, while there is no {@link GitignoreAnswer}. Throws likewise. */
    public boolean awaitsAnswer(String path, boolean isFolder) throws ScanException {
        return withGitignore.inside(TreePaths.parent(path)).lists(namesOf(path), isFolder);
    }

    /** Whether no version may have this path, since it belongs to version control or to Fileswarm itself. */
    public boolean isReserved(String path) {
        return actual.top.isReserved(PathNames.current().locate(root, path), TreePaths.name(path));
    }

    private final class ByFolder {
        private final Exclusions top;
        private final Map<String, Exclusions> known = new ConcurrentHashMap<>();

        ByFolder(Exclusions top) {
            this.top = top;
        }

        Exclusions inside(String folder) throws ScanException {
            Exclusions rules = known.get(folder);
            if (rules != null) return rules;
            List<String> names = namesOf(folder);
            Path location = folder.isEmpty() ? root : PathNames.current().locate(root, folder);
            Exclusions outer =
                    folder.isEmpty() ? top : inside(TreePaths.parent(folder)).entering(names);
            if (outer.isIgnored()) rules = outer;
            else
                rules = waitsForWriters
                        ? outer.insideOnceFinished(location, names.size())
                        : outer.inside(location, names.size());
            if (known.size() >= MAX_FOLDERS) known.clear();
            known.put(folder, rules);
            return rules;
        }
    }

    private static List<String> namesOf(String path) {
        return path.isEmpty() ? List.of() : List.of(path.split("/", -1));
    }
}
