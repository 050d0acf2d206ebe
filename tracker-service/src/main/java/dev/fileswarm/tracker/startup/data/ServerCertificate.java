package dev.fileswarm.tracker.startup.data;

import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.protocol.signing.Certificates;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.Base64;

/**
 * What the tracker shows over HTTPS.
 *
 * @param fingerprint SHA-256 over the certificate's public key, as curl and browsers pin it
 */
public record ServerCertificate(Path certificate, Path privateKey, byte[] fingerprint) {

    public static ServerCertificate given(Path certificate, Path privateKey) {
        return new ServerCertificate(certificate, privateKey, fingerprintOf(certificate));
    }

    /** The one in the data folder, made when there is none: the fingerprint in join links stays good. */
    public static ServerCertificate own(DataFolder data) {
        Path certificate = data.file(TrackerFile.CERTIFICATE);
        Path privateKey = data.file(TrackerFile.PRIVATE_KEY);
        if (!Files.exists(certificate) || !Files.exists(privateKey)) {
            SelfSignedCertificate made = SelfSignedCertificate.make();
            data.writeSecret(TrackerFile.PRIVATE_KEY, made.privateKeyPem());
            data.writeSecret(TrackerFile.CERTIFICATE, made.certificatePem());
        }
        return new ServerCertificate(certificate, privateKey, fingerprintOf(certificate));
    }

    /** As a join link has it. */
    public String fingerprintText() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(fingerprint);
    }

    /** As curl's --pinnedpubkey wants it. */
    public String curlPin() {
        return "sha256//" + Base64.getEncoder().encodeToString(fingerprint);
    }

    private static byte[] fingerprintOf(Path certificate) {
        try {
            X509Certificate first = Certificates.chain(
                            SavedText.read(Files.newInputStream(certificate), SavedText.MAX_BYTES))
                    .getFirst();
            return MessageDigest.getInstance("SHA-256")
                    .digest(first.getPublicKey().getEncoded());
        } catch (GeneralSecurityException | IOException e) {
            throw StartFailure.failed("cannot read " + certificate + " as a PEM certificate: " + e.getMessage());
        }
    }
}
