package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.signing.Certificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A certificate chain and its unencrypted PKCS #8 private key, both in PEM files. */
public record TlsFiles(Path certificate, Path key) {
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");

    /** Reads both files, and checks that they belong together. */
    SSLContext load() throws AgentException {
        Certificate[] chain = readChain();
        PublicKey publicKey = chain[0].getPublicKey();
        byte[] encodedKey = readKey();
        try {
            PrivateKey privateKey = KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(encodedKey));
            if (!arePair(privateKey, publicKey)) throw mismatch();
            char[] noPassword = {};
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, noPassword);
            store.setKeyEntry("gateway", privateKey, noPassword, chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, noPassword);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (InvalidKeySpecException | SignatureException e) {
            throw mismatch();
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(
                    "cannot use the certificate " + certificate + ": " + e.getMessage(),
                    "use an RSA, ECDSA or Ed25519 certificate");
        }
    }

    private Certificate[] readChain() throws AgentException {
        try {
            return Certificates.chain(read(certificate)).toArray(Certificate[]::new);
        } catch (CertificateException e) {
            throw unusable(
                    certificate + " is not a certificate", "give a PEM file of certificates, the server's first");
        }
    }

    private byte[] readKey() throws AgentException {
        Matcher matcher = PRIVATE_KEY.matcher(new String(read(key), StandardCharsets.ISO_8859_1));
        AgentException unreadable = unusable(
                key + " is not an unencrypted PKCS #8 key",
                "convert it: openssl pkcs8 -topk8 -nocrypt -in KEY -out NEW-KEY");
        if (!matcher.find()) throw unreadable;
        try {
            return Base64.getMimeDecoder().decode(matcher.group(1));
        } catch (IllegalArgumentException e) {
            throw unreadable;
        }
    }

    private static byte[] read(Path file) throws AgentException {
        try {
            return SavedText.read(Files.newInputStream(file), SavedText.MAX_BYTES);
        } catch (NoSuchFileException e) {
            throw unusable("no such file: " + file, "check the path");
        } catch (IOException e) {
            throw unusable(
                    "cannot read " + file, "check that it is a file of at most 4 MiB which the agent's user may read");
        }
    }

    private static boolean arePair(PrivateKey privateKey, PublicKey publicKey) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (publicKey.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                });
        signature.initSign(privateKey);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        return signature.verify(signed);
    }

    private AgentException mismatch() {
        return unusable(
                key + " is not the key of the certificate " + certificate,
                "give the key that the certificate was issued for");
    }

    private static AgentException unusable(String message, String advice) {
        return ErrorCode.BAD_CERTIFICATE.exception(message, advice);
    }
}
