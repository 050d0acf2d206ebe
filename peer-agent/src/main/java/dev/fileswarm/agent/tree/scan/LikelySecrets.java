package dev.fileswarm.agent.tree.scan;

import dev.fileswarm.agent.tree.FileStatus;
import dev.fileswarm.agent.tree.TreePaths;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the paths that their owner may not want to share. A heuristic for a warning, not a secret scanner. */
public final class LikelySecrets {
    private static final Set<String> NAMES = Set.of(
            ".env", ".git-credentials", ".netrc", ".pgpass", ".pypirc", "id_dsa", "id_ecdsa", "id_ed25519", "id_rsa");
    private static final List<String> PATHS = List.of(".aws/credentials", ".docker/config.json", ".kube/config");
    private static final List<String> KEY_STORE_SUFFIXES = List.of(".p12", ".pfx", ".ppk");
    private static final List<String> TEMPLATE_SUFFIXES = List.of(".dist", ".example", ".sample", ".template");

    /** Such a file is as often a public certificate, so its text decides. */
    private static final List<String> PEM_SUFFIXES = List.of(".key", ".pem");

    /** The header must end its line, also inside a JSON string, so that source code that parses keys does not match. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "PRIVATE KEY(?: BLOCK)?-----(?:[ \\t]*$|(?:\\\\r)?\\\\n\\w)|^PuTTY-User-Key-File-\\d|^AGE-SECRET-KEY-1",
            Pattern.MULTILINE);

    private static final int PROBE_BYTES = 16 * 1024;

    /** Keeps the scan of a million unchanged small files from opening each. Files with a PEM suffix are always probed. */
    private static final int MAX_PROBED_FILES = 10_000;

    private static final int READ_BY_GROUP_OR_OTHERS = 0b000_100_100;

    private PathSample credentials = PathSample.NONE;
    private PathSample restricted = PathSample.NONE;
    private int probedFiles;

    /** The files that look like credentials by their name or content. */
    public PathSample credentials() {
        return credentials;
    }

    /** The other files and folders that fewer users may read than their parent folder. */
    public PathSample restricted() {
        return restricted;
    }

    /** Examines a file that is shared on its own. */
    public void examine(Path file) {
        try {
            Path real = file.toRealPath();
            examine(file.toString(), real, FileStatus.of(real), FileStatus.of(real.resolveSibling(".")));
        } catch (IOException e) {
            // A file that is gone or unreadable only loses its warning.
        }
    }

    void examine(String path, Path location, FileStatus status, FileStatus parent) throws ScanException {
        boolean isTighter = (parent.mode() & ~status.mode() & READ_BY_GROUP_OR_OTHERS) != 0;
        long sizeBytes = status.identity().sizeBytes();
        if (status.kind() == FileStatus.Kind.FOLDER) {
            if (isTighter && !path.equals("lost+found")) restricted = restricted.plus(path + "/");
        } else if (status.kind() == FileStatus.Kind.FILE && sizeBytes > 0) {
            if (isCredential(path, location, sizeBytes)) credentials = credentials.plus(path);
            else if (isTighter) restricted = restricted.plus(path);
        }
    }

    private boolean isCredential(String path, Path location, long sizeBytes) throws ScanException {
        String name = TreePaths.name(path);
        if (NAMES.contains(name) || endsWithAny(name, KEY_STORE_SUFFIXES) || endsWithAny(path, PATHS)) return true;
        if (name.startsWith(".env.")) return !endsWithAny(name, TEMPLATE_SUFFIXES);
        boolean isProbed =
                endsWithAny(name, PEM_SUFFIXES) || (sizeBytes <= PROBE_BYTES && probedFiles++ < MAX_PROBED_FILES);
        return isProbed && holdsPrivateKey(location);
    }

    private static boolean endsWithAny(String text, List<String> suffixes) {
        for (String suffix : suffixes) {
            if (text.endsWith(suffix)) return true;
        }
        return false;
    }

    private static boolean holdsPrivateKey(Path file) throws ScanException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(PROBE_BYTES), StandardCharsets.ISO_8859_1);
            return mentionsKey(text) && PRIVATE_KEY.matcher(text).find();
        } catch (IOException e) {
            throw ScanException.readFailed(file, e);
        }
    }

    /** Many times faster than the pattern. {@code transfer.args} names this method, so that it is compiled early. */
    private static boolean mentionsKey(String text) {
        return text.contains("KEY") || text.contains("PuTTY");
    }
}
