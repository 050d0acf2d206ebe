package dev.fileswarm.agent.tracker.http;

import dev.fileswarm.protocol.content.Digest;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;

/**
 * The SHA-256 of a certificate's SubjectPublicKeyInfo, by which a tracker with a self-made certificate is known. The text
 * form is base64url without padding.
 */
public final class CertificatePin {
    private static final int BYTES = 32;

    private final byte[] hash;

    private CertificatePin(byte[] hash) {
        this.hash = hash;
    }

    /** @throws IllegalArgumentException if the text is no such fingerprint */
    public static CertificatePin parse(String text) {
        byte[] hash;
        try {
            hash = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid certificate fingerprint: not base64url", e);
        }
        if (hash.length != BYTES) {
            throw new IllegalArgumentException(
                    "invalid certificate fingerprint: expected " + BYTES + " bytes, got " + hash.length);
        }
        return new CertificatePin(hash);
    }

    public static CertificatePin of(X509Certificate certificate) {
        byte[] publicKeyInfo = certificate.getPublicKey().getEncoded();
        return new CertificatePin(Digest.newSha256().digest(publicKeyInfo));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CertificatePin pin && Arrays.equals(pin.hash, hash);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(hash);
    }

    @Override
    public String toString() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }
}
