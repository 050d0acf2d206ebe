package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the paths that their owner may not want to share. A heuristic for the review, not a secret scanner. */
public final class LikelySecrets {
    private static final Set<String> NAMES = Set.of(
            ".env",
            ".git-credentials",
            ".netrc",
            ".pgpass",
            ".pypirc",
            "id_dsa",
            "id_ecdsa",
            "id_ed25519",
            "id_rsa",
            ".hf_token",
            ".s3cfg",
            ".token",
            ".vault-token",
            "application_default_credentials.json",
            "hf_token",
            "kaggle.json",
            "stored_tokens",
            "token");
    private static final List<String> PATHS = List.of(
            ".aws/credentials", ".docker/config.json", ".kube/config", ".cargo/credentials.toml", "gh/hosts.yml");
    private static final List<String> KEY_STORE_SUFFIXES = List.of(".p12", ".pfx", ".ppk");
    private static final List<String> TEMPLATE_SUFFIXES = List.of(".dist", ".example", ".sample", ".template");

    private static final int READ_BY_GROUP_OR_OTHERS = 0b000_100_100;

    /** Trainers write these through temporary files, whose mode 600 is not the user's choice. */
    private static final List<String> CHECKPOINT_SUFFIXES = List.of(".safetensors", ".ckpt", ".pt", ".pth", ".gguf");

    /** Source packages carry keys that protect nothing. A token or a {@code .env} there may still be real. */
    private static final Pattern TEST_DATA = Pattern.compile(
            "(?i)(^|/)(tests?|__tests__|test[-_]?(data|suite|certs|keys)|fixtures?|examples?|dummy\\w*)/|_test\\.\\w+$");

    /** The threads of a {@link SecretSearch} add to it in any order. */
    private final NavigableSet<String> credentials = new TreeSet<>(TreePaths::compare);

    private PathSample restricted = PathSample.NONE;
    /** The same, if the root's own mode is no choice, like that of a home directory. It counts once an entry is seen that others may read. */
    private PathSample restrictedInOpenRoot = PathSample.NONE;

    /** The start of an offer's paths, which are absolute. The folders above what is offered say nothing about it. */
    private String offeredFolder = "";

    private boolean hasOpenEntry;

    /** The read bits that a new file gets. The lack of any other says nothing about a file. */
    private final int usualBits =
            READ_BY_GROUP_OR_OTHERS & ~Umask.ofProcess().orElse(Umask.NONE).bits();

    /**
     * Examines one entry of a tree.
     *
     * @param bytes the whole file, if the caller has read it
     */
    public static LikelySecrets in(String path, Path location, FileStatus status, byte @Nullable [] bytes)
            throws IOException {
        LikelySecrets found = new LikelySecrets();
        found.examine(path, status, FileStatus.of(location.resolveSibling(".")), /* isAtTop= */ false);
        if (status.kind() == FileStatus.Kind.FILE)
            found.addText(path, bytes == null ? SecretText.in(location) : SecretText.in(bytes, bytes.length));
        return found;
    }

    /** Whether fewer users may read a file than its folder. Does not read the file. */
    public static boolean isRestricted(String path, Path location, FileStatus status) throws IOException {
        LikelySecrets found = new LikelySecrets();
        if ((found.usualBits & ~status.mode()) != 0)
            found.examine(path, status, FileStatus.of(location.resolveSibling(".")), /* isAtTop= */ false);
        return found.restricted.count() > 0;
    }

    /** Whether a file with the mode of {@code mktemp} was created after the one that it has replaced. Two saves can end on the former inode. */
    public static boolean isSavedByTool(Path location, FileIdentity former) {
        try {
            FileStatus status = FileStatus.of(location);
            long birthNanos = FileInspector.current().birthTime(location);
            return (status.mode() & 0b010_110_110) == 0b010_000_000
                    && (birthNanos == FileInspector.UNKNOWN_BIRTH_TIME
                            ? status.identity().inode() != former.inode()
                            : birthNanos > former.changedNanos());
        } catch (IOException gone) {
            return false;
        }
    }

    /** The files that look like credentials by their name or content. */
    public PathSample credentials() {
        return new PathSample(
                credentials.size(),
                credentials.stream().limit(PathSample.MAX_REVIEWED).toList());
    }

    /** The other files and folders that fewer users may read than their parent folder. */
    public PathSample restricted() {
        return (hasOpenEntry ? restrictedInOpenRoot : restricted).filter(path -> !credentials.contains(path));
    }

    /** Examines the files of an offer, and the folders between them and the path that the user has named. */
    public void examine(Path named, List<Path> files) {
        Path root = RealPaths.ofOrSame(named);
        offeredFolder = root + root.getFileSystem().getSeparator();
        if (!Files.isDirectory(named)) expectOpenFile();
        Set<Path> seen = new HashSet<>();
        for (Path file : files) {
            Path path = file;
            do {
                examine(path, path.equals(named) || root.equals(path.getParent()));
                path = path.resolveSibling("");
            } while (path.startsWith(root) && !path.equals(root) && seen.add(path));
        }
    }

    /** Says that a file is shared by itself, so that its own mode counts whatever its folder's is. */
    void expectOpenFile() {
        hasOpenEntry = true;
    }

    private void examine(Path path, boolean isAtTop) {
        try {
            Path real = path.toRealPath();
            FileStatus status = FileStatus.of(real);
            examine(path.toString(), status, FileStatus.of(real.resolveSibling(".")), isAtTop);
            if (status.kind() == FileStatus.Kind.FILE) addText(path.toString(), SecretText.in(real));
        } catch (IOException e) {
            // The offer reports a file that is gone or unreadable.
        }
    }

    /** Examines the name and the mode of an entry. */
    void examine(String path, FileStatus status, FileStatus parent, boolean isAtTop) {
        if (status.kind() == FileStatus.Kind.FOLDER && !path.equals("lost+found"))
            examineMode(path + "/", status, parent, isAtTop);
        if (status.kind() != FileStatus.Kind.FILE || status.identity().sizeBytes() == 0) return;

        if (namesCredential(path)) credentials.add(path);
        else if (!endsWithAny(path, CHECKPOINT_SUFFIXES)) examineMode(path, status, parent, isAtTop);
    }

    /** Takes what a file's text has, and returns whether that makes the file a credential. */
    boolean addText(String path, SecretText.Evidence evidence) {
        boolean isCredential =
                evidence == SecretText.Evidence.TOKEN || (evidence == SecretText.Evidence.KEY && !isTestData(path));
        if (isCredential) credentials.add(path);
        return isCredential;
    }

    private void examineMode(String path, FileStatus status, FileStatus parent, boolean isAtTop) {
        int withheld = usualBits & ~status.mode();
        boolean isTighter = (parent.mode() & withheld) != 0;
        boolean isOwnerOnly = withheld == usualBits && usualBits != 0 && Ability.FILE_MODES.isAvailable();
        hasOpenEntry |= withheld == 0;
        if (isTighter) restricted = restricted.with(path);
        if (isTighter || (isAtTop && isOwnerOnly)) restrictedInOpenRoot = restrictedInOpenRoot.with(path);
    }

    private boolean namesCredential(String path) {
        String name = TreePaths.name(path);
        if ((name.startsWith("id_") && NAMES.contains(name)) || endsWithAny(name, KEY_STORE_SUFFIXES))
            return !isTestData(path);
        return NAMES.contains(name)
                || endsWithAny(path, PATHS)
                || (name.startsWith(".env.") && !endsWithAny(name, TEMPLATE_SUFFIXES));
    }

    private boolean isTestData(String path) {
        return path.startsWith(offeredFolder)
                && TEST_DATA
                        .matcher(PathNames.current().withSlashes(path.substring(offeredFolder.length())))
                        .find();
    }

    private static boolean endsWithAny(String text, List<String> suffixes) {
        for (String suffix : suffixes) {
            if (text.endsWith(suffix)) return true;
        }
        return false;
    }
}
