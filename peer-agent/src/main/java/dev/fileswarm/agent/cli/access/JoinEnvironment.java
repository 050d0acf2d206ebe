package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.CertificatePin;
import dev.fileswarm.agent.tracker.http.JoinLink;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.signing.Certificates;
import dev.fileswarm.protocol.signing.JoinSecret;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads from the environment, and from the files that it names, how this machine joins. No error quotes a file's content. */
@NullMarked
public record JoinEnvironment(Surroundings surroundings) {
    public static final String LINK = "FILESWARM_JOIN_LINK";

    private static final String CERTIFICATE_FILE = "FILESWARM_JOIN_CERTIFICATE_FILE";
    private static final String SECRET_FILE = "FILESWARM_JOIN_SECRET_FILE";
    private static final String KEY_SECRET_FILE = "FILESWARM_KEY_SECRET_FILE";
    private static final int MAX_FILE_BYTES = 64 * 1_024;

    public boolean hasLink() {
        return isSet(LINK);
    }

    /** The join link, with the fingerprint and the secret of the files. */
    public String link() {
        if (!isSet(CERTIFICATE_FILE) && !isSet(SECRET_FILE)) return variable(LINK);
        JoinLink given = parseLink();

        return new JoinLink(pinnedAddress().orElse(given.address()), secretOf(given), given.hasPort()).text();
    }

    /** The link's current secret. Empty if the link names none of these trackers, so that no other cluster learns it. */
    public Optional<String> secretFor(List<TrackerAddress> trackers) {
        if (!hasLink()) return Optional.empty();
        JoinLink given = parseLink();
        TrackerAddress named = given.address();
        boolean isNamed = trackers.stream()
                .anyMatch(tracker -> tracker.secure() == named.secure()
                        && tracker.host().equals(named.host())
                        && (!given.hasPort() || tracker.port() == named.port()));
        return isNamed ? Optional.ofNullable(secretOf(given)) : Optional.empty();
    }

    private @Nullable String secretOf(JoinLink given) {
        return isSet(SECRET_FILE) ? JoinSecret.derivedFrom(secret(SECRET_FILE)) : given.secret();
    }

    /** The link's address with the key of the certificate file; empty without such a file. */
    public Optional<TrackerAddress> pinnedAddress() {
        if (!isSet(CERTIFICATE_FILE)) return Optional.empty();
        TrackerAddress address = parseLink().address();
        if (!address.secure())
            throw CommandFailure.usage(CERTIFICATE_FILE + " needs HTTPS", "begin " + LINK + " with https://");
        try {
            X509Certificate certificate =
                    Certificates.chain(read(CERTIFICATE_FILE)).getFirst();
            return Optional.of(
                    new TrackerAddress(true, address.host(), address.port(), CertificatePin.of(certificate)));
        } catch (CertificateException e) {
            throw CommandFailure.usage(
                    describe(CERTIFICATE_FILE) + " holds no PEM certificate",
                    "name the file that the tracker has as --certificate");
        }
    }

    /** Whether a home gets its key from the key secret, which applies only together with a link. */
    public boolean derivesKey() {
        return hasLink() && hasKeySecret();
    }

    public boolean hasKeySecret() {
        return isSet(KEY_SECRET_FILE);
    }

    /** Whether a file's stripped text has the form of a secret. */
    public static boolean isSecret(String text) {
        return text.matches("[A-Za-z0-9_+/=-]{24,128}");
    }

    /** Gives a new home the key of the key secret. Another key is never replaced. */
    public void provideKey(Home home) throws IOException {

        PeerIdentity identity = PeerIdentity.derivedFrom(secret(KEY_SECRET_FILE));
        PrivateFiles.createFolder(home.folder());
        if (identity.storeIn(home.file(HomeFile.KEY))) return;
        throw new CommandFailure(
                ErrorCode.ANOTHER_IDENTITY,
                home.file(HomeFile.KEY) + " is not the key of " + describe(KEY_SECRET_FILE),
                "the secret has changed, or the home is older than it",
                "restore the secret, or use a new home");
    }

    private JoinLink parseLink() {
        try {
            return JoinLink.parse(variable(LINK));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("invalid " + LINK + ": " + e.getMessage(), "set it to https://HOST:PORT");
        }
    }

    private String secret(String name) {
        String text =
                new SavedText(read(name), StandardCharsets.UTF_8).lenient().strip();
        if (isSecret(text)) return text;
        throw CommandFailure.usage(describe(name) + " holds no secret", "it needs 24 to 128 random letters and digits");
    }

    private byte[] read(String name) {
        Path file = surroundings.resolve(Path.of(variable(name)));
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_FILE_BYTES);
        } catch (IOException e) {
            throw CommandFailure.usage(
                    "cannot read " + describe(name),
                    Files.isRegularFile(file)
                            ? "let this account read it; in a pod, set fsGroup"
                            : "check that the file exists");
        }
    }

    private String describe(String name) {
        return variable(name) + " (" + name + ")";
    }

    private boolean isSet(String name) {
        return !variable(name).isEmpty();
    }

    private String variable(String name) {
        return surroundings.environment().getOrDefault(name, "").strip();
    }
}
