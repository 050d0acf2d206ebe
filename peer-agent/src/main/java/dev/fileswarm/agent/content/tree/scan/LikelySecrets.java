package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.TrackerFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

    /** Such a file is as often a public certificate or another program's backup, so its text decides. */
    private static final List<String> PROBED_SUFFIXES = List.of(".key", ".pem", ".backup");

    /** The header must end its line, also inside a JSON string, so that source code that parses keys does not match. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "PRIVATE KEY(?: BLOCK)?-----(?:[ \\t]*$|(?:\\\\r)?\\\\n\\w)|^PuTTY-User-Key-File-\\d|^AGE-SECRET-KEY-1",
            Pattern.MULTILINE);

    private static final int PROBE_BYTES = 16 * 1024;

    /** Keeps the scan of a million unchanged small files from opening each. Files with the suffixes above are always probed. */
    static final int MAX_PROBED_FILES = 10_000;

    private static final int READ_BY_GROUP_OR_OTHERS = 0b000_100_100;

    /** Trainers write these through temporary files, whose mode 600 is not the user's choice. */
    private static final List<String> CHECKPOINT_SUFFIXES = List.of(".safetensors", ".ckpt", ".pt", ".pth", ".gguf");

    /** Source packages carry keys that protect nothing. A token or a {@code .env} there may still be real. */
    private static final Pattern TEST_DATA = Pattern.compile(
            "(?i)(^|/)(tests?|__tests__|test[-_]?(data|suite|certs|keys)|fixtures?|examples?|dummy\\w*)/|_test\\.\\w+$");

    private enum Verdict {
        CREDENTIAL,
        KEYLESS,
        NOT_SEARCHED
    }

    private final Set<FileIdentity> keyless;

    private PathSample credentials = PathSample.NONE;
    private PathSample restricted = PathSample.NONE;
    /** The same, if the root's own mode is no choice, like that of a home directory. It counts once an entry is seen that others may read. */
    private PathSample restrictedInOpenRoot = PathSample.NONE;

    /** The start of an offer's paths, which are absolute. The folders above what is offered say nothing about it. */
    private String offeredFolder = "";

    private boolean hasOpenEntry;
    private int probedFiles;
    private byte @Nullable [] knownBytes;

    /** The read bits that a new file gets. The lack of any other says nothing about a file. */
    private final int usualBits =
            READ_BY_GROUP_OR_OTHERS & ~Umask.ofProcess().orElse(Umask.NONE).bits();

    public LikelySecrets() {
        this(Set.of());
    }

    /** @param keyless files that need not be read, since an earlier search has found no key in them */
    LikelySecrets(Set<FileIdentity> keyless) {
        this.keyless = keyless;
    }

    /**
     * Examines one entry of a tree.
     *
     * @param bytes the whole file, if the caller has read it
     */
    public static LikelySecrets in(String path, Path location, FileStatus status, byte @Nullable [] bytes)
            throws IOException {
        LikelySecrets found = new LikelySecrets();
        found.knownBytes = bytes;
        found.examine(path, location, status, FileStatus.of(location.resolveSibling(".")), /* isAtTop= */ false);
        return found;
    }

    /** The files that look like credentials by their name or content. */
    public PathSample credentials() {
        return credentials;
    }

    /** The other files and folders that fewer users may read than their parent folder. */
    public PathSample restricted() {
        return hasOpenEntry ? restrictedInOpenRoot : restricted;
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
            examine(path.toString(), real, FileStatus.of(real), FileStatus.of(real.resolveSibling(".")), isAtTop);
        } catch (IOException e) {
            // The offer reports a file that is gone or unreadable.
        }
    }

    /** Returns whether the entry is a file whose text has been searched, and has no key. */
    boolean examine(String path, Path location, FileStatus status, FileStatus parent, boolean isAtTop)
            throws ScanException {
        if (status.kind() == FileStatus.Kind.FOLDER && !path.equals("lost+found"))
            examineMode(path + "/", status, parent, isAtTop);
        if (status.kind() != FileStatus.Kind.FILE || status.identity().sizeBytes() == 0) return false;

        Verdict verdict = judge(path, location, status.identity());
        if (verdict == Verdict.CREDENTIAL) credentials = credentials.with(path);
        else if (!endsWithAny(path, CHECKPOINT_SUFFIXES)) examineMode(path, status, parent, isAtTop);
        return verdict == Verdict.KEYLESS;
    }

    private void examineMode(String path, FileStatus status, FileStatus parent, boolean isAtTop) {
        int withheld = usualBits & ~status.mode();
        boolean isTighter = (parent.mode() & withheld) != 0;
        boolean isOwnerOnly = withheld == usualBits && usualBits != 0 && Ability.FILE_MODES.isAvailable();
        hasOpenEntry |= withheld == 0;
        if (isTighter) restricted = restricted.with(path);
        if (isTighter || (isAtTop && isOwnerOnly)) restrictedInOpenRoot = restrictedInOpenRoot.with(path);
    }

    /** Makes sure that the limit does not spare the next small file. */
    void allowAnotherSearch() {
        probedFiles = Math.min(probedFiles, MAX_PROBED_FILES - 1);
    }

    private Verdict judge(String path, Path location, FileIdentity identity) throws ScanException {
        String name = TreePaths.name(path);
        if ((name.startsWith("id_") && NAMES.contains(name)) || endsWithAny(name, KEY_STORE_SUFFIXES))
            return isTestData(path) ? Verdict.NOT_SEARCHED : Verdict.CREDENTIAL;
        if (NAMES.contains(name) || endsWithAny(path, PATHS)) return Verdict.CREDENTIAL;
        if (name.startsWith(".env."))
            return endsWithAny(name, TEMPLATE_SUFFIXES) ? Verdict.NOT_SEARCHED : Verdict.CREDENTIAL;
        boolean isProbed = endsWithAny(name, PROBED_SUFFIXES)
                || (identity.sizeBytes() <= PROBE_BYTES && probedFiles++ < MAX_PROBED_FILES);
        if (!isProbed) return Verdict.NOT_SEARCHED;
        if (keyless.contains(identity) || !holdsKey(location, /* onlyTokens= */ false)) return Verdict.KEYLESS;
        return isTestData(path) && !holdsKey(location, /* onlyTokens= */ true)
                ? Verdict.NOT_SEARCHED
                : Verdict.CREDENTIAL;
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

    private boolean holdsKey(Path file, boolean onlyTokens) throws ScanException {
        try (InputStream in = knownBytes == null ? Files.newInputStream(file) : new ByteArrayInputStream(knownBytes)) {
            // Secrets are ASCII, so the bytes are searched as they are, whatever surrounds them.
            byte[] bytes = in.readNBytes(PROBE_BYTES);
            SavedText saved = new SavedText(bytes, StandardCharsets.ISO_8859_1);
            return holdsKey(new String(bytes, StandardCharsets.ISO_8859_1), onlyTokens)
                    || (saved.hasMark() && holdsKey(saved.lenient(), onlyTokens));
        } catch (IOException e) {
            throw ScanException.readFailed(file, e);
        }
    }

    private static boolean holdsKey(String text, boolean onlyTokens) {
        return (!onlyTokens && mentionsKey(text) && PRIVATE_KEY.matcher(text).find())
                || AccessTokens.occurIn(text)
                || text.startsWith(TrackerFile.BACKUP_MAGIC);
    }

    /** Many times faster than the pattern. {@code transfer.args} names this method, so that it is compiled early. */
    private static boolean mentionsKey(String text) {
        return text.contains("KEY") || text.contains("PuTTY");
    }
}
