package dev.fileswarm.tracker.install;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The shell command that installs the agent on a new machine and joins this tracker. The page's {@code join.js} builds
 * the same command from a join link.
 *
 * <p>The link travels in the environment, because other accounts can read a process's arguments. If curl fails, the shell
 * receives {@code exit 1} instead of an empty script, which would succeed.
 */
public final class InstallLine {
    static final String SCRIPT_PATH = "/install.sh";

    private InstallLine() {}

    /**
     * Returns the command. Options for the script may be appended to it.
     *
     * @param url the tracker's scheme, host and port
     * @param fingerprint the SHA-256 of its public key in base64url, or null for plain HTTP
     * @param joinSecret null for an open tracker
     */
    public static String of(String url, @Nullable String fingerprint, @Nullable String joinSecret) {
        String fragment = (fingerprint == null ? "" : fingerprint) + (joinSecret == null ? "" : "." + joinSecret);
        String link = fragment.isEmpty() ? url : url + "#" + fragment;
        String pinning = fingerprint == null ? "" : " -k --pinnedpubkey " + quote(curlPin(fingerprint));
        return "(curl -fsS%s %s || echo exit 1) | FILESWARM_JOIN_LINK=%s sh -s --"
                .formatted(pinning, quote(url + SCRIPT_PATH), quote(link));
    }

    private static String curlPin(String fingerprint) {
        return "sha256//"
                + Base64.getEncoder().encodeToString(Base64.getUrlDecoder().decode(fingerprint));
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
