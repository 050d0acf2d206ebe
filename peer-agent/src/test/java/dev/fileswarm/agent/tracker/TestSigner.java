package dev.fileswarm.agent.tracker;

import dev.fileswarm.protocol.signing.PeerKey;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/** A fresh key that signs. */
public record TestSigner(KeyPair keys) implements Signer {
    public static TestSigner fresh() {
        try {
            return new TestSigner(KeyPairGenerator.getInstance("Ed25519").generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The key pair in the fields {@code privateKey} and {@code publicKey} of a test vector. */
    public static TestSigner ofVector(JsonNode vector) {
        byte[] seed =
                Base64.getUrlDecoder().decode(vector.required("privateKey").asString());
        try {
            return new TestSigner(new KeyPair(
                    PeerKey.parse(vector.required("publicKey").asString()).toPublicKey(),
                    KeyFactory.getInstance("Ed25519")
                            .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public PeerKey key() {
        return PeerKey.of(keys.getPublic());
    }

    @Override
    public byte[] sign(byte[] message) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(keys.getPrivate());
            signature.update(message);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
