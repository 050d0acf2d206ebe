package dev.fileswarm.agent.peer.transport;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;

/** This peer's own Ed25519 key pair: what its name is bound to. */
public final class PeerIdentity {
    private final PrivateKey privateKey;
    private final PublicKey publicKey;

    PeerIdentity(PrivateKey privateKey, PublicKey publicKey) {
        this.privateKey = privateKey;
        this.publicKey = publicKey;
    }

    /** A new key pair, kept nowhere. */
    public static PeerIdentity generate() {
        return generate(new SecureRandom());
    }

    /** The same key pair for the same random secret. */
    public static PeerIdentity derivedFrom(String secret) {
        byte[] seed = Digest.newSha256().digest(("fileswarm/1 key\n" + secret).getBytes(StandardCharsets.UTF_8));
        // Only the JDK's generator computes a public key, and it takes the private key from its source of randomness.
        return generate(new SecureRandom() {
            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(seed, 0, bytes, 0, bytes.length);
            }
        });
    }

    private static PeerIdentity generate(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, random);
            KeyPair pair = generator.generateKeyPair();
            return new PeerIdentity(pair.getPrivate(), pair.getPublic());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no Ed25519", e);
        }
    }

    /**
     * Reads the key pair from the file, or makes one and writes it there, readable for its owner alone.
     *
     * @throws IOException if that fails, if the file is readable for others, or is not one; the message is for people
     */
    public static PeerIdentity loadOrCreate(Path file) throws IOException {
        return IdentityFile.loadOrCreate(file, PeerIdentity::generate);
    }

    /** Writes this key pair unless the file exists, and returns whether the file now holds it. */
    public boolean storeIn(Path file) throws IOException {
        return IdentityFile.loadOrCreate(file, () -> this).key().equals(key());
    }

    /**
     * Reads the text of a key file.
     *
     * @throws IllegalArgumentException if the text is not a matching pair of keys
     */
    public static PeerIdentity parse(String pem) {
        return IdentityFile.parse(pem);
    }

    public PeerKey key() {
        return PeerKey.of(publicKey);
    }

    public PublicKey publicKey() {
        return publicKey;
    }

    public PrivateKey privateKey() {
        return privateKey;
    }

    /** The Ed25519 signature over the message: 64 bytes. */
    public byte[] sign(byte[] message) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(privateKey);
            signer.update(message);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with this peer's key", e);
        }
    }
}
